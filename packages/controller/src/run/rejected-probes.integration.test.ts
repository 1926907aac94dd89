import type { RunEvent } from '@rolecall/protocol';
import { all } from '../testing/controller.ts';
import { rolloutBed, type SiteOptions } from '../testing/rollout-bed.ts';

const bed = rolloutBed();

/** Rolls out release 2. The canary answers its probe with each of these statuses, and then with 200. */
async function rollOut(options: SiteOptions, statuses: readonly number[]): Promise<RunEvent | undefined> {
  await bed.start(options, { proofMs: 3_600_000, rejectionMs: 0 });
  const bundle = await bed.site(2, options);
  const left = [...statuses];
  const { behaviour } = bed.agent('a');
  const { answer } = behaviour;
  behaviour.answer = (ask) =>
    ask.ask === 'http' ? { is: 'value', value: { status: left.shift() ?? 200, body: '' } } : answer(ask);
  const events = await bed.finish(await bed.apply({ bundle, rollout: { canary: 1 } }));
  if (all(events, 'finished')[0]?.outcome === 'changed') expect(left).toEqual([]);
  return all(events, 'ended').find(({ instance }) => instance === 'shop@a');
}

const FORBIDDEN = [403, 403, 403];

test('a probe that passed before fails early if it is rejected although nothing has restarted', async () => {
  expect(await rollOut({ role: 'static' }, FORBIDDEN)).toMatchObject({
    outcome: 'failed',
    fault: {
      code: 'not_up',
      message: expect.stringContaining('HTTP 403; nothing was restarted'),
    },
  });
});

test.each<[string, SiteOptions, readonly number[]]>([
  ['its service has restarted', {}, FORBIDDEN],
  ['an indirect dependency on another host has restarted', { role: 'dependent' }, FORBIDDEN],
  ['the probe has changed', { role: 'moving' }, FORBIDDEN],
  ['the status keeps changing', { role: 'static' }, [403, 404, 503, 404]],
  ['the server asks for a retry', { role: 'static' }, [408, 408, 425, 425, 429, 429]],
  ['the server has an error', { role: 'static' }, [503, 503, 503]],
])('a probe gets its whole timeout if %s', async (_, options, statuses) => {
  expect(await rollOut(options, statuses)).toMatchObject({ outcome: 'changed' });
});
