import type { RunId } from '@rolecall/protocol';
import { appliedOf } from '../store/applied/applied.ts';
import { all, outcomes } from '../testing/controller.ts';
import { databaseBed, recipe } from '../testing/database-bed.ts';

const TIMEOUT_MS = 60_000;
const { bed, live, site, run } = databaseBed();

const rollBack = async (id: RunId) => run({ bundle: await site(), intent: { is: 'undo', run: id } });
const applied = async () => appliedOf(bed.controller.database, 'data');

let first: RunId;
beforeEach(async () => {
  first = (await run({ bundle: await site() })).id;
}, TIMEOUT_MS);

test(
  'a rollback drains each member, takes the current primary last, and runs the earlier checks',
  async () => {
    const before = await applied();
    const { id } = await run({ bundle: await site({ setting: 'new' }) });
    expect(live['/setting']).toBe('new');
    live['/primary'] = 'b';

    const { events, outcome } = await rollBack(id);

    const stages = all(events, 'assigned').map(({ assignment }) => assignment.split('/').slice(1, 3).join(' '));
    expect(stages.slice(0, 6)).toEqual(['a', 'c', 'b'].flatMap((host) => [`db@${host} drain`, `db@${host} converge`]));
    expect([outcome, live['/setting'], await applied()]).toEqual(['changed', 'old', before]);
  },
  TIMEOUT_MS,
);

test(
  'a run in which only a check changed something is rolled back too',
  async () => {
    live['/setting'] = 'changed by hand';
    const { id } = await run({ bundle: await site() });
    live['/setting'] = 'changed again';
    expect(outcomes((await rollBack(id)).events)).toEqual({ 'db.setting@-': 'changed' });
  },
  TIMEOUT_MS,
);

test(
  'a downgrade that an apply refuses is refused as a rollback',
  async () => {
    const { id } = await run({ bundle: await site({ version: 2 }) });
    live['/version'] = '2';
    await expect(rollBack(id)).rejects.toThrow(/cannot roll back run .*db does not go back to version 1/);
  },
  TIMEOUT_MS,
);

test(
  'the downgrade is also refused if the previous run had already upgraded another member',
  async () => {
    const bundle = await site({ version: 2 });
    await run({ bundle, limit: 'a' });
    const { id } = await run({ bundle });
    live['/version'] = '2';
    await expect(rollBack(id)).rejects.toThrow('db does not go back to version 1');
  },
  TIMEOUT_MS,
);

test(
  'a backup before the change does not make the rollback forget the cluster',
  async () => {
    const before = await applied();
    await run({ bundle: await site(), intent: recipe('backup') });
    const { events } = await rollBack((await run({ bundle: await site({ setting: 'new' }) })).id);
    expect(all(events, 'probed').filter(({ probe }) => probe === 'probe')).toHaveLength(3);
    expect(await applied()).toEqual(before);
  },
  TIMEOUT_MS,
);

test(
  'refuses to roll back growing, shrinking or creating a stateful cluster',
  async () => {
    await expect(rollBack(first)).rejects.toThrow('it created or took over db');
    const grown = await run({ bundle: await site({ hosts: ['a', 'b', 'c', 'd'] }) });
    await expect(rollBack(grown.id)).rejects.toMatchObject({
      message: expect.stringContaining('it added d to db'),
      hint: expect.stringContaining('controller decommission db@d'),
    });
    const shrunk = await run({ bundle: await site() });
    await expect(rollBack(shrunk.id)).rejects.toThrow('it removed d from db');
  },
  TIMEOUT_MS,
);
