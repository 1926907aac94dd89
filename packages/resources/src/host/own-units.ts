import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked, runInTurn } from './checked.ts';
import { unitPath } from './locations.ts';
import { lookAtFile } from './regular-file.ts';
import { showUnits, type UnitProperties } from './systemctl.ts';

const ATTRIBUTES = { owner: 'root', group: 'root', mode: 0o644 };
const TIMEOUT_MS = 120_000;

/**
 * Returns the content of one of our unit files, or undefined if it does not exist. Throws if something else is at its
 * path.
 */
export async function unitTextAt(host: Host, name: string): Promise<string | undefined> {
  const found = await lookAtFile(host, unitPath(name));
  if (found.is === 'unknown') throw new ResourceError('in_the_way', found.reason);
  return found.is === 'absent' ? undefined : new TextDecoder().decode(found.bytes);
}

/** Returns the state of units in systemd, including whether their files have changed since they were loaded. */
export const unitsAt = (host: Host, names: readonly string[]): Promise<ReadonlyMap<string, UnitProperties>> =>
  showUnits(host, names, ['LoadState', 'ActiveState', 'UnitFileState', 'NeedDaemonReload']);

export async function putUnit(host: Host, name: string, text: string): Promise<void> {
  if ((await unitTextAt(host, name)) === text) return;
  await host.writeFile(unitPath(name), { content: new TextEncoder().encode(text), ...ATTRIBUTES });
}

/** Removes the unit files that exist. Returns true if any was removed. */
export async function dropUnits(host: Host, names: readonly string[]): Promise<boolean> {
  let dropped = false;
  for (const name of names) {
    if ((await host.stat(unitPath(name)))?.type !== 'file') continue;
    await host.removeEntry(unitPath(name));
    dropped = true;
  }
  return dropped;
}

/** Runs systemctl and throws if it fails. `what` names the resource in the error message. */
export const systemctl = (host: Host, what: string, ...args: readonly string[]): Promise<unknown> =>
  runChecked(host, `${what}: systemctl failed`, {
    argv: ['systemctl', ...args],
    timeoutMs: TIMEOUT_MS,
  });

/** Like {@link systemctl}, for several calls that share one runner. */
export const systemctlInTurn = (
  host: Host,
  what: string,
  params: object,
  calls: readonly (readonly string[])[],
): Promise<void> =>
  runInTurn(
    host,
    calls.map((args) => ({ argv: ['systemctl', ...args], what: `${what}: systemctl failed`, params })),
    TIMEOUT_MS,
  );
