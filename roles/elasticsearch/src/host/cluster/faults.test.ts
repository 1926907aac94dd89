import { FOUNDING, INDICES, MEMBER_OF } from '../../paths.ts';
import { runScenario, type Scenario, sweepScenario, type World } from '../../testing/simulation.ts';
import { orUnknown } from '../api/errors.ts';
import { ALLOCATION, HELD_BY, HELD_UNTIL, resumeAllocation, resumeAndWait, resumeIfOverdue } from './allocation.ts';
import { drain, drainPrevious } from './drain.ts';
import { empty, reportEmptied } from './empty.ts';
import { admit, EXCLUDED, isReinstated, RETIRED, reinstate, retire } from './exclusions.ts';
import { reportHealth } from './health.ts';
import { createDeclaredIndexes, hasDeclaredIndexes } from './indexes.ts';
import { isSettled, resumeAfterStart, settle } from './membership.ts';
import { checkJoined } from './nodes.ts';
import { isQuorumSet, QUORUM, setQuorum } from './quorum.ts';
import { waitForResponse, waitForServer } from './server.ts';

type Case = [string, Scenario['run']];

/** An earlier restart has left allocation paused, and an index without its replica. */
function leavePaused({ cluster }: World): void {
  cluster.persistent = { [ALLOCATION]: 'primaries', [HELD_BY]: 'es-1', [HELD_UNTIL]: '1' };
  cluster.createIndex('people');
}

const expectAllCopies = ({ cluster }: World) => expect(cluster.index('people').holders).toHaveLength(2);
const expectResumed = ({ cluster }: World) => expect(cluster.persistent).toEqual({});

test.each<Case>([
  ['drain', (session) => drain(session, 3)],
  ['hand-over', (session) => drainPrevious(session, 'old.service', 3)],
])('%s succeeds only with all copies, and never pauses allocation without a deadline', (_, run) =>
  sweepScenario({
    prepare: leavePaused,
    run,
    always: ({ cluster }) => expect(HELD_UNTIL in cluster.persistent).toBe(cluster.isPaused),
    onSuccess(world) {
      expectAllCopies(world);
      expect(Number(world.cluster.persistent[HELD_UNTIL]) * 1000).toBeGreaterThan(world.clock.date().getTime());
    },
  }),
);

test.each<Case>([
  ['undrain', resumeAllocation],
  ['returned', resumeAfterStart],
  ['wait-whole', (session) => resumeAndWait(session, 3)],
  [
    'lapse, by its second run,',
    async (session) => {
      await resumeIfOverdue(session);
      await session.clock.sleep('2m');
      await resumeIfOverdue(session);
    },
  ],
])('%s resumes allocation', (_, run) => sweepScenario({ prepare: leavePaused, run, onSuccess: expectResumed }));

test('settle records the cluster before it withdraws the permission to create one', () =>
  sweepScenario({
    prepare(world) {
      leavePaused(world);
      world.files.set(FOUNDING, 'FOUNDING=\n');
    },
    run: (session) => waitForResponse(session).then(() => settle(session)),
    always: ({ files }) => expect(files.has(FOUNDING) || files.has(MEMBER_OF)).toBe(true),
    onSuccess(world) {
      expect([...world.files]).toEqual([[MEMBER_OF, 'cluster=one\nid=Own\nnode=es-1\n']]);
      expectAllCopies(world);
      expectResumed(world);
    },
  }));

test('empty succeeds only once the others have every copy, and keeps other exclusions', () =>
  sweepScenario({
    prepare({ cluster }) {
      cluster.persistent = { [EXCLUDED]: 'es-9' };
      cluster.createIndex('people');
    },
    run: (session) => empty(session, 'es-2', 2),
    always: ({ cluster }) => expect(cluster.persistent[EXCLUDED]).toContain('es-9'),
    onSuccess: ({ cluster }) => expect(cluster.index('people').holders).toEqual(['es-1', 'es-3']),
  }));

test.each<[...Case, string, string]>([
  ['retire', (session) => retire(session, 'es-2'), 'es-1,es-2,es-9', 'es-1,es-2,es-9'],
  ['admit', (session) => admit(session, 'es-1'), 'es-9', 'es-1,es-9'],
  ['reinstate', reinstate, 'es-9', 'es-9'],
])('%s changes the entries of one node', (_, run, excluded, retired) =>
  sweepScenario({
    prepare: ({ cluster }) => Object.assign(cluster.persistent, { [EXCLUDED]: 'es-1,es-9', [RETIRED]: 'es-1,es-9' }),
    run,
    onSuccess: ({ cluster }) => expect(cluster.persistent).toEqual({ [EXCLUDED]: excluded, [RETIRED]: retired }),
  }),
);

test('set-quorum replaces a persistent quorum with a transient majority', () =>
  sweepScenario({
    settings: { needsQuorum: true },
    prepare: ({ cluster }) => Object.assign(cluster.persistent, { [QUORUM]: '1' }),
    run: (session) => setQuorum(session).then(() => isQuorumSet(session)),
    onSuccess: ({ cluster }) => expect([cluster.persistent, cluster.transient]).toEqual([{}, { [QUORUM]: '2' }]),
  }));

test('index creates the missing indexes, and keeps existing ones', () =>
  sweepScenario({
    settings: { indexes: ['old', 'people'] },
    prepare({ cluster, files }) {
      files.set(`${INDICES}/old.json`, '{}').set(`${INDICES}/people.json`, '{}');
      cluster.createIndex('old');
      cluster.write('old', 'a', '{}');
    },
    run: createDeclaredIndexes,
    always: ({ cluster }) => expect(cluster.sourcesOf('old')).toEqual({ a: '{}' }),
    onSuccess: expectAllCopies,
  }));

test.each<Case>([
  ['whole', (session) => reportHealth(session, 3, true)],
  ['emptied', (session) => reportEmptied(session, 'es-1', 2)],
  ['settled', isSettled],
  ['reinstated', isReinstated],
  ['indexed', hasDeclaredIndexes],
  ['quorum-set', isQuorumSet],
])('no fault turns the answer of %s into a yes', (_, query) =>
  sweepScenario({
    settings: { indexes: ['missing'] },
    prepare(world) {
      leavePaused(world);
      world.files.set(MEMBER_OF, '');
      Object.assign(world.cluster.persistent, { [EXCLUDED]: 'es-1', [RETIRED]: 'es-1', [QUORUM]: '2' });
    },
    run: async (session, world) => expect(await orUnknown(query(session, world))).toBeFalsy(),
    onSuccess: ({ cluster }) => expect(cluster.isPaused).toBe(true),
  }),
);

test.each<Case>([
  ['timed out after 300 s without recovery progress: 3 of 4 nodes', (session) => drain(session, 4)],
  ['no shard has left es-3 for 300 s: only 2 of the 3 other nodes', (session) => empty(session, 'es-3', 3)],
])('a missing node ends a long wait early: %s', async (message, run) => {
  const { error } = await runScenario({ settings: { recoveryMs: 3_600_000, movingMs: 3_600_000 }, run });
  expect(error?.message).toContain(message);
});

test('a server that keeps crashing is reported with its errors', async () => {
  let restarts = 0;
  const run = async ([program]: readonly string[]) => {
    const stdout =
      program === 'systemctl' ? `${restarts++}` : 'starting\nException: unknown setting\n  at Error.java\n';
    return { exitCode: 0, stdout, stderr: '' };
  };
  const { error } = await runScenario({
    prepare: ({ cluster }) => Object.assign(cluster, { password: 'unknown' }),
    run: (session) => waitForServer({ ...session, run }, 'found no master', () => checkJoined(session.client)),
  });
  expect(error?.message).toBe('es-1 keeps crashing: Exception: unknown setting');
});

test('a server that keeps rejecting the password is reported with a way to reset it', async () => {
  const { error } = await runScenario({
    prepare: ({ cluster }) => Object.assign(cluster, { password: 'unknown' }),
    run: settle,
  });
  expect(error?.message).toContain('elasticsearch-reset-password');
});

test.each([false, true])('drain warns of a transient setting (allowDowntime: %s)', async (allowDowntime) => {
  const outputWith = async (transient: object) => {
    const prepare = ({ cluster }: World) => Object.assign(cluster, { transient });
    return (await runScenario({ prepare, run: (session) => drain(session, 3, { allowDowntime }) })).output;
  };
  expect(await outputWith({})).toEqual([]);
  expect(await outputWith({ [ALLOCATION]: 'all' })).toEqual([expect.stringContaining(`setting ${ALLOCATION}=all`)]);
});

test.each<Case>([
  ['drain', (session) => drain(session, 3)],
  ['undrain', resumeAllocation],
])('%s warns before it removes a restriction that an operator has set', async (_, run) => {
  const prepare = ({ cluster }: World) => Object.assign(cluster.persistent, { [ALLOCATION]: 'none' });
  expect((await runScenario({ prepare, run })).output).toEqual([expect.stringContaining(`${ALLOCATION}=none`)]);
});
