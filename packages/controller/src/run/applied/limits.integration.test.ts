import { join } from 'node:path';
import { jest } from '@jest/globals';
import type { Answer, Ask, Grant, Input } from '@rolecall/protocol';
import { runHandlers } from '../../api/runs/handlers.ts';
import { siteHandlers } from '../../api/site-handlers.ts';
import { Plans } from '../../api/sites/plans.ts';
import { Sites } from '../../api/sites/site-page.ts';
import { reachOf } from '../../auth/operators/reach.ts';
import { scopesFor } from '../../auth/operators/rights.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { bundleCall } from '../../testing/bundle-call.ts';
import { type Actor, Versions } from '../../testing/versions.ts';

const bed = bedForEach();
const versions = new Versions(bed);
const contents = new Map<string, Promise<Uint8Array>>();
const PATCH = { is: 'patch', only: 'all', reboot: 'needed', atOnce: 1, maxFailed: 1, ticket: null } as const;

async function site(version: number, hasPassword = false): Promise<Partial<Input<'runs.start'>>> {
  const path = join(import.meta.dirname, '../../testing/sites/querying.ts');
  const key = `${version} ${hasPassword}`;
  const content = contents.get(key) ?? bundleCall(path, 'queryingSite', { version, hasPassword });
  contents.set(key, content);
  return { bundle: await bed.controller.services.blobs.put(await content), allowDowntime: true };
}

function operatorWith(...grants: readonly Grant[]): Actor {
  const reach = reachOf(bed.controller.database, 'eve', 'runs.start', grants);
  return { operator: 'eve', reach, scopes: scopesFor('eve', grants, reach) };
}

const staging = () => operatorWith({ access: 'operate', where: 'host = a' });

/** May apply on host `a`, and needs approval elsewhere. */
const developer = (): Actor => ({
  ...operatorWith({ access: 'operate', where: 'host = a' }, { access: 'operate', approval: true }),
  needsApproval: (hosts) => [...hosts].some((host) => host !== 'a'),
});

/** Returns a function that lists the hosts that have since received a query or sealed secret containing `text`. */
function watchQueries(text: string): () => readonly string[] {
  const { mock } = jest.spyOn(bed.controller.hub, 'question').mockClear();
  return () => [...new Set(mock.calls.filter((call) => JSON.stringify(call).includes(text)).map(([host]) => host))];
}

function answer({ ask }: Ask): Answer {
  if (ask === 'lookup') return { is: 'value', value: ['192.0.2.1'] };
  return { is: 'value', value: ask === 'redis' ? 'PONG' : { exitCode: 0, stdout: '', stderr: '' } };
}

beforeEach(() => {
  for (const { behaviour } of bed.agents.values()) behaviour.answer = answer;
});
afterEach(() => jest.restoreAllMocks());

describe('an operator who needs approval on some hosts', () => {
  test('cannot run a new program on those hosts by applying to the others', async () => {
    await versions.apply(await site(1));
    const queried = watchQueries('"version-2"');
    const { fault } = await versions.apply({ ...(await site(2)), limit: 'a' }, developer());
    expect([fault?.code, queried()]).toEqual(['needs_approval', ['a']]);
  });

  test('can apply to the other hosts if the programs are already applied', async () => {
    await versions.apply(await site(1));
    const applied = await versions.apply(
      { ...(await site(1, true)), limit: 'a' },
      {
        ...developer(),
        ...operatorWith(
          { access: 'operate', where: 'host = a', secrets: ['*'] },
          { access: 'operate', approval: true },
        ),
      },
    );
    expect(applied).toMatchObject({ outcome: 'changed', fault: null });
  });

  test("cannot run a new program on those hosts through an admin's patch", async () => {
    await versions.apply(await site(1));
    bed.controller.hub.unlink('b' as never);
    expect((await versions.apply({ ...(await site(2)), limit: 'a' }, developer())).fault).toBeNull();
    await bed.controller.hub.link('b' as never);
    const queried = watchQueries('"version-2"');
    await versions.plan({ intent: PATCH });
    expect(queried()).toEqual(['a']);
  });

  test('cannot run a new program on those hosts when an admin plans again', async () => {
    const { services, runs, database } = bed.controller;
    const plan = await versions.plan(await site(1), developer());
    const queried = watchQueries('"version-1"');
    const handlers = siteHandlers(
      database,
      new Sites(database, services.hub),
      new Plans(database, services.hub),
      runHandlers(services, runs)['runs.start'],
    );
    const admin = { operator: 'ann', access: 'admin', signal: new AbortController().signal } as const;
    await versions.finished((await handlers['plans.again']({ plan }, admin)).run);
    expect(queried()).not.toContain('b');
  });
});

describe("a limited operator's applied version", () => {
  test('queries no other host in the preflight of a rollback', async () => {
    await versions.apply(await site(1));
    await versions.apply({ ...(await site(2)), limit: 'a' }, staging());
    const { run } = await versions.apply(await site(3));
    const queried = watchQueries('version-2.example.net');
    const rollback = await versions.apply({ intent: { is: 'undo', run }, allowDowntime: true });
    expect([rollback.outcome, queried()]).toEqual(['changed', ['a']]);
  });

  test.each([
    ['hosts', staging],
    ['secrets', () => operatorWith({ access: 'operate', secrets: ['staging/*'] })],
  ])("gets no rotated secret in the health check of an admin's plan (limited by %s)", async (_, operator) => {
    await versions.apply(await site(1, true));
    const applied = await versions.apply({ ...(await site(3, true)), limit: 'a' }, operator());
    expect(applied.outcome).toBe('changed');
    await bed.controller.services.secrets.set('store/password', 'a rotated value');
    const received = watchQueries('store/password');
    await versions.plan(await site(2));
    expect(received()).toEqual(['b']);
  });
});

test('a limited operator resumes a run without repeating its --limit', async () => {
  await versions.apply(await site(1));
  bed.agent('a').behaviour.interrupt = () => ({ after: 0, outcome: 'failed' });
  const { run } = await versions.apply({ ...(await site(2)), limit: 'a' }, staging());
  const plan = await versions.plan({ ...(await site(2)), resumes: run }, staging());
  expect(await createdOf(bed.controller.database, plan)).toMatchObject({ limit: 'a', resumes: run });
});

test('a drift check does not count the guards of a failed run as applied', async () => {
  await versions.apply({ ...(await versions.of(1)), limit: 'a' });
  bed.agent('a').behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
  await versions.apply({ ...(await versions.of(2)), limit: 'a' });
  const { mock } = jest.spyOn(bed.controller.hub, 'plan');
  await versions.check();
  expect(mock.calls.map(([, { catalog, applied }]) => catalog === applied)).toEqual([true, false]);
});
