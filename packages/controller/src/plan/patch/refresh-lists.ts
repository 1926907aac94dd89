import { readFileSync } from 'node:fs';
import type { CommandEvent, HostName, Input, KindName, RunEventOf } from '@rolecall/protocol';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { limitWarnings } from '@rolecall/protocol/limit-warnings';
import type { Services } from '../../contract/services.ts';

/** Allows for a slow connection and many repositories. */
const REFRESH_MS = 600_000;

/** Returns the command that refreshes a host's package lists. */
export const refreshListsCommand = (): Omit<Input<'command.run'>, 'where'> => ({
  argv: ['sh', '-c', readFileSync(new URL('./refresh-lists.sh', import.meta.url), 'utf8'), 'refresh-lists'],
  tty: false,
  timeoutMs: REFRESH_MS,
});

/** Number of trailing output characters to keep per host. Only the last line is shown. */
const TAIL_LENGTH = 2_000;

/** Returns the result of that command for each host on which it ended: null, or why it failed. */
async function refreshResults(events: AsyncIterable<CommandEvent>): Promise<ReadonlyMap<HostName, string | null>> {
  const results = new Map<HostName, string | null>();
  const outputs = new Map<HostName, string>();
  for await (const event of events) {
    const { host } = event;
    const output = outputs.get(host) ?? '';
    if (event.is === 'output') outputs.set(host, `${output}${Buffer.from(event.bytes, 'base64')}`.slice(-TAIL_LENGTH));
    if (event.is !== 'ended') continue;
    results.set(
      host,
      event.exitCode === 0 ? null : output.trim().split('\n').at(-1) || 'the package manager did not finish',
    );
  }
  return results;
}

/** Returns the hosts on which that command failed. They keep their old lists. */
export const refreshFailures = async (
  events: AsyncIterable<CommandEvent>,
): Promise<{ readonly host: HostName; readonly reason: string }[]> =>
  [...(await refreshResults(events))].flatMap(([host, reason]) => (reason === null ? [] : [{ host, reason }]));

/** Starts the warning by which the apply of a patch recognises the hosts with old lists. */
export const NOT_REFRESHED = 'the package lists could not be fetched';

type Planned = RunEventOf<'planned'>;

/**
 * Refreshes the package lists, if a plan asks for that. Returns a function that adds a warning to a host's plan unless
 * its refresh is known to have succeeded.
 */
export async function refreshLists(
  { runCommand, audit }: Services,
  created: RunEventOf<'created'> | null,
  nodes: readonly { readonly host: HostName }[],
): Promise<(planned: Planned) => Planned> {
  if (created?.intent.is !== 'patch' || created.intent.refresh !== true) return (planned) => planned;
  const { operator, intent } = created;
  const hosts = nodes.map(({ host }) => host);
  await audit.record({ operator, verb: 'command.run', subject: `${hosts.join(',')}: refresh the package lists` });
  const results = runCommand && (await refreshResults(runCommand(hosts, refreshListsCommand(), operator)));
  return (planned) => {
    const reason = results?.get(partsOfInstance(planned.instance).host);
    if (reason === null) return planned;
    const text = diagnostic('package_lists_stale', `${NOT_REFRESHED}: ${reason ?? 'the host did not respond'}`);
    const warning = warningAbout({ kind: 'packageUpdates' as KindName, key: intent.only }, text);
    return { ...planned, warnings: limitWarnings([warning, ...planned.warnings]) };
  };
}
