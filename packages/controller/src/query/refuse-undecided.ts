import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** The reason given for a skipped host by commands that report hosts one by one. */
export const UNDECIDED = 'it has not reported a fact that the expression needs';

const MAX_NAMED = 5;
/** A longer list would not be pasted into a command line. */
const MAX_EXCLUDED = 50;

/** @throws ControllerError `undecided_hosts` if there are hosts that may or may not match the query */
export function refuseUndecided(query: string, hosts: readonly HostName[]): void {
  if (hosts.length === 0) return;
  const more = hosts.length > MAX_NAMED ? ` and ${hosts.length - MAX_NAMED} more` : '';
  const names = `${hosts.slice(0, MAX_NAMED).join(', ')}${more}`;
  const exclude =
    hosts.length > MAX_EXCLUDED
      ? 'narrow the expression by name or label'
      : `use: (${query}) and not host in (${hosts.map((host) => JSON.stringify(host)).join(', ')})`;
  throw new ControllerError(
    'undecided_hosts',
    `cannot tell whether "${query}" matches ${names}: a fact in it is missing or cannot be compared.`,
    { hint: `Find the reason with \`controller facts ${hosts[0]}\`. To leave these hosts out, ${exclude}` },
  );
}
