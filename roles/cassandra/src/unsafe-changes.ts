import { type Answers, ask, refuse, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';
import { ACCOUNT, CONFIG } from './paths.ts';

/** Reads only these lines, because others may contain passwords. */
export const askConfigured = () =>
  ask.command(['grep', '-sE', '^(cdc_enabled|cdc_raw_directory|storage_port): ', CONFIG], {
    group: ACCOUNT,
    parse: ({ stdout }) => stdout || undefined,
  });

/** Rejects changes that are only safe in some clusters. A value that a member already has is always accepted. */
export function refuseUnsafeChanges(
  configured: Answers<string> | undefined,
  members: readonly string[],
  { directories, ports, release }: Params,
): void {
  const files = valuesByHost(configured).filter(([host]) => members.includes(host));
  const valuesOf = (name: string) => files.flatMap(([, text]) => text.match(`${name}: "?([^"\\s]+)`)?.[1] ?? []);
  const replaced = (name: string, desired: string) =>
    valuesOf(name).includes(desired) ? undefined : valuesOf(name)[0];

  const directory = replaced('cdc_raw_directory', directories.cdc);
  if (directory !== undefined && valuesOf('cdc_enabled').includes('true')) {
    refuse(
      `cannot change directories.cdc from ${directory} to ${directories.cdc}, because unread changes would stay behind. First apply cdc_enabled: false, and let the consumers finish`,
    );
  }
  const port = replaced('storage_port', `${ports.peer}`);
  if (port !== undefined && members.length > 1 && release.version.startsWith('3.')) {
    refuse(
      `cannot change ports.peer from ${port} to ${ports.peer}, because all members of Cassandra 3.11 must use the same port. Restore the previous value`,
    );
  }
}
