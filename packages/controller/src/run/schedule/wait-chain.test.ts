import type { InstanceId, LockName, RunEvent, RunId } from '@rolecall/protocol';
import type { HeldLock } from '../../store/runs/locks.ts';
import type { RunState } from '../state/state.ts';
import { type Cluster, jobRun } from '../testing/job-simulation.ts';
import { fold } from '../testing/simulation.ts';
import { EMPTY_ENVIRONMENT } from './environment.ts';
import { nextMoves } from './next.ts';

/** Returns a lock retained for an attempt with an unknown result, from a finished run of the same site. */
const kept = (holder: string, name: string): HeldLock => ({
  ...{ site: 'x', run: 'x-1' as RunId, term: 1, since: 0, scope: '', kept: true, open: false },
  ...{ holder: holder as InstanceId, name: name as LockName },
});
const schema: Cluster['jobs'][number] = [[0, 'schema']];
const ended = (instance: string): RunEvent =>
  ({ event: 'ended', instance, outcome: 'ok', fault: null }) as unknown as RunEvent;
const moves = (run: RunState, held: HeldLock) =>
  nextMoves(run, { ...EMPTY_ENVIRONMENT, held: [held] }).map((move) =>
    move.do === 'end' ? `${move.instance} ${move.outcome} ${move.fault?.code}` : `${move.instance} ${move.do}`,
  );

describe("a lock retained for a job's earlier attempt", () => {
  const held = kept('u0.j1@-', 'cluster:u0:schema');
  const clusters = [
    { members: 1, disturbed: false, jobs: [schema, schema] },
    { members: 1, disturbed: false, jobs: [schema] },
  ];
  const up = fold([ended('u0@x-0-0'), ended('u1@x-1-0')], jobRun('x-2', 'x', clusters));
  const asked = (done: boolean): RunState =>
    fold(
      [
        { event: 'begun', instance: 'u0.j0@-', host: 'x-0-0', locks: [] },
        { event: 'asked', instance: 'u0.j0@-', done, why: '' },
      ] as unknown as RunEvent[],
      up,
    );

  test('lets the preceding job run its done-probe while other jobs wait', () => {
    expect(nextMoves(up, { ...EMPTY_ENVIRONMENT, held: [held] })).toEqual([
      { do: 'begin', instance: 'u0.j0@-', host: 'x-0-0', unlocked: true },
    ]);
  });

  test('does not block a preceding job that is done, so the attempt gets settled', () => {
    expect(nextMoves(asked(true), { ...EMPTY_ENVIRONMENT, held: [held] })).toMatchObject([
      { do: 'end', instance: 'u0.j0@-', outcome: 'ok' },
      { do: 'begin', instance: 'u0.j1@-', unlocked: false },
    ]);
  });

  test('blocks a preceding job that needs to run', () => {
    expect(moves(asked(false), held)[0]).toBe('u0.j0@- skipped locked');
  });

  test('blocks member restarts that the job would have to wait for', () => {
    const run = jobRun('x-2', 'x', [{ members: 2, disturbed: true, jobs: [[[0, 'maintenance']]] }]);
    expect(moves(run, kept('u0.j0@-', 'cluster:u0:maintenance'))).toEqual([
      'u0@x-0-0 skipped locked',
      'u0@x-0-1 skipped locked',
      'u0.j0@- skipped upstream',
    ]);
  });
});
