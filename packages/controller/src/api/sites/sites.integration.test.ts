import assert from 'node:assert';
import type { Change, HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import { appendEvents, createdOf, createRun } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { FoldedChanges } from './fold-changes.ts';
import { summariseHosts } from './host-summary.ts';
import { Plans } from './plans.ts';
import { readPlan } from './read-plan.ts';
import { Sites } from './site-page.ts';

const bed = bedForEach();
const sites = () => new Sites(bed.controller.database, bed.controller.hub);
const plans = () => new Plans(bed.controller.database, bed.controller.hub);
const apply = async (): Promise<void> => {
  await bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
};

test('shows no drift for a planned site, and unchecked drift for an applied one', async () => {
  await bed.controller.plan();
  expect(await sites().list()).toMatchObject([
    { site: 'fleet', planned: { outcome: 'changed' }, applied: null, drift: null },
  ]);
  await apply();
  expect(await sites().list()).toMatchObject([
    { applied: { outcome: 'changed' }, drift: { is: 'unchecked', hosts: 0 } },
  ]);
});

test('shows an applied site with its drifted and offline members', async () => {
  await apply();
  const known = sites();
  for (const host of ['a', 'b']) bed.agent(host).alter('file:/etc/store');
  await bed.controller.plan();
  bed.controller.hub.unlink('d' as HostName);
  const shown = await known.show('fleet');
  expect(shown.drift).toMatchObject({ is: 'drifted', hosts: 2, away: 0 });
  expect(shown.drifted).toMatchObject([{ use: 'store', changes: ['update file /etc/store'], hosts: { text: 'a,b' } }]);
  const words = Object.fromEntries(shown.uses.map(({ use, after, words }) => [use, { after, words }]));
  expect(words).toEqual({
    store: { after: [], words: { drifted: 2, ok: 1 } },
    web: { after: ['store'], words: { ok: 1, away: 1 } },
    lone: { after: [], words: { away: 1 } },
  });
  await expect(known.show('none')).rejects.toMatchObject({ code: 'no_site' });
});

test("shows a plan's hosts and disruptions, and the run that applied it", async () => {
  const plan = await bed.controller.plan();
  const page = await plans().show(plan, 0);
  expect(page).toMatchObject({ hosts: { count: 4, text: 'a,b,c,d' }, all: 4, total: 4, run: null });
  expect(page.disturbed).toMatchObject([{ how: 'may stop', what: 'service store', hosts: { count: 3 } }]);
  const run = await bed.controller.apply(plan);
  await bed.controller.finished(run);
  expect(await plans().show(plan, 0)).toMatchObject({ run });
  expect((await plans().show(plan, 3)).changes).toHaveLength(1);
});

test('warns if a plan has more notes than it lists', async () => {
  const { database } = bed.controller;
  const created = await createdOf(database, await bed.controller.plan());
  assert(created);
  const run = 'r_notes1' as RunId;
  const notes = Array.from({ length: 101 }, (_, index) => ({
    event: 'noted' as const,
    about: 'store',
    note: `${index}`,
  }));
  await commit(database, createRun({ ...created, run }), appendEvents(run, notes));
  expect((await readPlan(database, run)).notes[0]?.note).toBe('only 100 of 101 notes are listed here');
});

test('keeps the response small with ten thousand hosts', async () => {
  const hosts = Array.from({ length: 10_000 }, (_, i) => `db-${i}`);
  const run = await bed.controller.plan();
  await commit(
    bed.controller.database,
    ...hosts.map((host) =>
      noteApplied({
        site: 'fleet',
        instance: `big@${host}` as InstanceId,
        catalog: 'a'.repeat(64) as Sha256,
        after: [],
        run: run as RunId,
      }),
    ),
  );
  const shown = await sites().show('fleet');
  expect(shown.uses).toMatchObject([{ use: 'big', words: { away: 10_000 }, members: [] }]);
  expect(JSON.stringify(shown).length).toBeLessThan(10_000);
  expect(summariseHosts(hosts)).toMatchObject({ count: 10_000, text: 'db-[0-9999]' });
});

describe('changes', () => {
  const changeTo = (content: string, key = '/etc/x'): Change => ({
    ...{ index: 3, kind: 'file' as Change['kind'], key, action: 'update' },
    differences: [{ how: 'value', property: 'content', from: 'old', to: content }],
    source: { file: 'site.ts', line: 1, column: 1 },
  });
  const fold = (changes: Readonly<Record<string, Change>>) => {
    const folded = new FoldedChanges();
    for (const [host, change] of Object.entries(changes)) folded.add({ host, use: 'x', change });
    return folded.all().map(({ change, hosts }) => [(change.differences[0] as { to: string }).to, hosts.text]);
  };

  test("are grouped if they differ only in the host's own name", () => {
    expect(
      fold({ 'db-1': changeTo('I am db-1.'), 'db-2': changeTo('I am db-2.'), web: changeTo('I am db-2.') }),
    ).toEqual([
      ['I am <host>.', 'db-[1-2]'],
      ['I am db-2.', 'web'],
    ]);
  });

  test('keep host names if they are identical on all hosts', () => {
    expect(fold({ web: changeTo('ask db'), db: changeTo('ask db'), x: changeTo('other') })).toEqual([
      ['ask db', 'web,db'],
      ['other', 'x'],
    ]);
  });
});
