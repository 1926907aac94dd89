import type { CommandResult } from '@rolecall/lab/command';
import type { DowntimeSamples } from '../load.ts';
import { overlapping, turnsOf } from '../turns.ts';
import { type UnderLoadResult, underLoad } from '../under-load.ts';
import { cassandraClient } from './client.ts';
import type { CassandraFleet } from './fleet.ts';

/**
 * Runs a controller command under continuous QUORUM reads and writes. `meanwhile` runs concurrently and can act on the
 * members that are down.
 */
export async function rollUnderLoad(
  { fleet }: CassandraFleet,
  members: readonly string[],
  prefix: string,
  args: readonly string[],
  meanwhile: (down: DowntimeSamples) => Promise<void>,
  timeoutMs = 900_000,
): Promise<UnderLoadResult<CommandResult>> {
  using client = await cassandraClient(fleet, members);
  return await underLoad({ fleet, members, port: 9042 }, client, prefix, async (down) => {
    const changing = fleet.cli([...args, '-y', '--jsonl'], { timeoutMs });
    const interference = meanwhile(down);
    await Promise.race([interference, throwOnFailure(changing)]);
    const came = await changing;
    await interference;
    return came;
  });
}

/** Rejects if the command fails, so that the caller doesn't keep waiting for `meanwhile`. */
const throwOnFailure = (work: Promise<CommandResult>): Promise<void> =>
  work.then(({ exitCode, stderr }) => {
    if (exitCode !== 0) throw new Error(`it ended with ${exitCode}:\n${stderr}`);
  });

/**
 * Asserts that no operation failed, that at most one member was down at a time, and that every member was updated
 * without overlapping turns.
 */
export function expectRound(
  { came, met, most, who }: UnderLoadResult<CommandResult>,
  members: readonly string[],
): void {
  expect([came.exitCode, came.stderr]).toEqual([0, expect.anything()]);
  expect(met.failed).toEqual([]);
  expect(met.acknowledged).toBeGreaterThan(50);
  expect([most, who]).toEqual([1, members]);
  const turns = turnsOf(came.stdout, 'cassandra');
  expect(turns.map(({ instance }) => instance).sort()).toEqual(members.map((host) => `cassandra@${host}`));
  expect(overlapping(turns)).toEqual([]);
}
