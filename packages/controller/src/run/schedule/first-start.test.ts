import type { InstanceId, JobNode, RunEvent } from '@rolecall/protocol';
import type { PreparedInstance } from '../../plan/index.ts';
import { unfinishedInstances } from '../state/resume.ts';
import { fold, graph, node, planned, RUN } from '../testing/simulation.ts';
import { EMPTY_ENVIRONMENT } from './environment.ts';
import { nextMoves } from './next.ts';

const CREATED = { event: 'created', run: RUN, site: 's', intent: { is: 'converge' } } as RunEvent;
const decided = (use: string, decision: object) => ({ event: 'decided', use, decided: decision }) as RunEvent;
const ended = (instance: string, outcome = 'changed') => ({ event: 'ended', instance, outcome }) as RunEvent;
const after = (...uses: string[]) => ({ after: uses.map((use) => `${use}@-` as InstanceId) });
const member = (instance: string, overrides = {}) => node(instance, { formed: false, ...overrides });

const starts = (instance: string, action = 'create') =>
  ({ ...planned(instance), changes: [{ kind: 'service', key: 'x', action, differences: [] }] }) as unknown as RunEvent;

function movesOf(events: RunEvent[], needed: InstanceId[] = []): string[] {
  const preparing = {
    isSupportedOn: () => true,
    isSelfContained: () => false,
    orderedAfter: () => [],
    neededForFirstStart: () => needed,
  };
  const moves = nextMoves(fold([CREATED, ...events]), { ...EMPTY_ENVIRONMENT, preparing });
  return moves.map((move) => `${move.instance} ${move.do}`);
}

describe('with `startsTogether`', () => {
  const cluster = (overrides = {}, lastAction = 'create') => [
    decided('app', { startsTogether: true }),
    graph(...['a', 'b', 'c'].map((host, position) => member(`app@${host}`, { position, ...overrides }))),
    ...[starts('app@a'), starts('app@b'), starts('app@c', lastAction)],
  ];

  test('new members start at the same time', () => {
    expect(movesOf(cluster())).toEqual(['app@a assign', 'app@b assign', 'app@c assign']);
  });

  test.each([
    ['a member takes over a service', cluster({}, 'update')],
    ['the run is limited to some hosts', [{ ...CREATED, limit: 'a,b,c' } as RunEvent, ...cluster()]],
    [
      'a host has an applied role',
      [...cluster(), graph(node('db@c', { applied: 'b'.repeat(64) as never })), ended('db@c')],
    ],
    ['they join a cluster that has formed', cluster({ formed: true })],
  ])('they keep their order if %s', (_, events) => {
    expect(movesOf(events)).toEqual(['app@a assign']);
  });

  test("the first member of a role's own order goes first, and its failure skips the others", () => {
    const events = cluster({ parts: ['order'] });
    expect(movesOf(events)).toEqual(['app@a assign']);
    expect(movesOf([...events, ended('app@a')])).toEqual(['app@b assign', 'app@c assign']);
    expect(movesOf([...events, ended('app@a', 'failed')])).toEqual(['app@b end', 'app@c end']);
  });
});

describe('with `startsWithout`', () => {
  const site = (proxyAction = 'create') => [
    decided('proxy', { startsWithout: ['backends'] }),
    graph(member('app@a'), member('proxy@b', after('app')), member('dns@c', after('proxy'))),
    ...[starts('app@a'), starts('proxy@b', proxyAction), starts('dns@c')],
  ];

  test('a new role starts alongside its back end', () => {
    expect(movesOf(site())).toEqual(['app@a assign', 'proxy@b assign']);
  });

  test('it waits if it takes over a service, or needs that role for something else', () => {
    expect(movesOf(site('update'))).toEqual(['app@a assign']);
    expect(movesOf(site(), after('app').after)).toEqual(['app@a assign']);
  });

  test('its dependents still wait for the back end', () => {
    const events = [...site(), ended('proxy@b')];
    expect(movesOf(events)).toEqual(['app@a assign']);
    expect(movesOf([...events, ended('app@a')])).toEqual(['dns@c assign']);
    expect(movesOf([...events, ended('app@a', 'failed')])).toEqual(['dns@c end']);
  });

  test('a resumed run includes it again, so that they keep waiting', () => {
    const failed = fold([CREATED, ...site(), ended('proxy@b'), ended('app@a', 'failed')]);
    const instances = failed.instances.values() as unknown as PreparedInstance[];
    const applied = new Map([[instances[1]?.instance, instances[1]?.becomes]]) as never;
    expect(unfinishedInstances([failed], 's', instances, applied)).toHaveLength(3);
  });
});

test.each([
  [true, ['app@b assign']],
  [undefined, ['app@b end']],
])('after the failure of a job with `background: %s`, a dependent gets %j', (background, moves) => {
  const job = { name: 'backup', use: 'db', form: 'check', hosts: ['a'], background } as unknown as JobNode;
  const nodes = graph(member('db@a'), member('db.backup@-', { job }), member('app@b', after('db')));
  expect(movesOf([nodes, starts('app@b'), ended('db@a'), ended('db.backup@-', 'failed')])).toEqual(moves);
});
