import type { Host } from '../contract/host.ts';
import { lastLines } from '../host/checked.ts';
import { showUnits } from '../host/systemctl.ts';

type Entry = Readonly<Record<string, unknown>>;

const MAX_ENTRIES = 500;
const FIELDS = 'INVOCATION_ID,_SYSTEMD_INVOCATION_ID,_STREAM_ID,_SOURCE_REALTIME_TIMESTAMP';

const invocationOf = (entry: Entry): unknown => entry.INVOCATION_ID ?? entry._SYSTEMD_INVOCATION_ID;
const timeOf = (entry: Entry): number => Number(entry._SOURCE_REALTIME_TIMESTAMP ?? entry.__REALTIME_TIMESTAMP);

/** Returns the unit's latest invocation ID, unless systemd has restarted it: the failure is then in an earlier one. */
async function failedInvocation(host: Host, name: string): Promise<string | undefined> {
  const unit = (await showUnits(host, [name], ['Id', 'InvocationID', 'NRestarts'])).get(name);
  return Number(unit?.get('NRestarts')) > 0 ? undefined : unit?.get('InvocationID');
}

/**
 * Returns the output streams of an invocation. journald looks up the unit's invocation ID when it reads a stream's first
 * line. It finds none if the service has already exited, and a later one if systemd has restarted it.
 */
export function streamsOf(entries: readonly Entry[], invocation: string): readonly string[] {
  const began = Math.min(...entries.filter((entry) => invocationOf(entry) === invocation).map(timeOf));
  const since = entries.filter((entry) => timeOf(entry) >= began);
  const restarted = Math.min(
    ...since.filter((entry) => (entry.INVOCATION_ID ?? invocation) !== invocation).map(timeOf),
  );
  const output = since.filter((entry) => typeof entry._STREAM_ID === 'string');
  const own = output.filter((entry) => (invocationOf(entry) ?? invocation) === invocation && timeOf(entry) < restarted);
  const chosen = own.length > 0 ? own : output.filter((entry) => timeOf(entry) >= restarted);
  return [...new Set(chosen.map((entry) => String(entry._STREAM_ID)))];
}

async function recentEntries(host: Host, name: string): Promise<readonly Entry[]> {
  const options = ['-n', `${MAX_ENTRIES}`, '--no-pager', '-o', 'json', `--output-fields=${FIELDS}`];
  const { stdout } = await host.query(['journalctl', ...options, '-u', name]);
  return (stdout.match(/^\{.*\}$/gm) ?? []).map((line) => JSON.parse(line) as Entry);
}

/** Returns the last journal lines of the invocation that failed. Errors from earlier starts would be misleading. */
export async function journalOf(host: Host, name: string, invocation: string | undefined): Promise<readonly string[]> {
  const journal = (...filter: readonly string[]) =>
    host.query(['journalctl', '-n', '20', '--no-pager', '-o', 'cat', ...filter]).then(lastLines);
  const id = invocation || (await failedInvocation(host, name));
  // On a busy host, journald may not have read the service's last lines yet.
  await host.query(['journalctl', '--sync']);
  if (!id) return journal('-u', name);
  const streams = streamsOf(await recentEntries(host, name), id).flatMap((stream) => ['+', `_STREAM_ID=${stream}`]);
  const lines = await journal(`INVOCATION_ID=${id}`, '+', `_SYSTEMD_INVOCATION_ID=${id}`, ...streams);
  return lines.length > 0 ? lines : journal('-u', name);
}
