import type { HostName, RunEvent, RunId, Sha256 } from '@rolecall/protocol';
import { eventsOf } from '../store/runs/runs.ts';
import { bedForEach } from '../testing/bed.ts';
import { outcomes } from '../testing/controller.ts';
import { planDigest } from './state/plan-digest.ts';

const bed = bedForEach();

const agent = (host: string) => bed.agent(host);
const digestOf = async (plan: RunId): Promise<Sha256> =>
  planDigest((await eventsOf(bed.controller.database, plan)).map(({ body }) => body));
const applySaved = async (plan: RunId, expects?: Sha256): Promise<readonly RunEvent[]> =>
  bed.controller.finished(await bed.controller.apply(plan, { expects: expects ?? (await digestOf(plan)) }));

describe('a saved plan', () => {
  test('is applied if nothing has changed since', async () => {
    const events = await applySaved(await bed.controller.plan());
    expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['changed']));
  });

  test('is rejected after a manual edit, naming the host and the resource', async () => {
    await applySaved(await bed.controller.plan());
    const plan = await bed.controller.plan();
    agent('b').alter('file:/etc/store');
    const last = (await applySaved(plan)).at(-1);
    expect(last).toMatchObject({
      event: 'finished',
      outcome: 'failed',
      fault: { code: 'moved', message: expect.stringMatching(/store@b changed after planning: file \/etc\/store/) },
    });
    expect(agent('b').executed.filter((id) => id.includes(plan))).toEqual([]);
  });

  test('is rejected if a host that was offline has reconnected', async () => {
    bed.controller.hub.unlink('d' as HostName);
    const plan = await bed.controller.plan();
    await bed.controller.hub.link('d' as HostName);
    const last = (await applySaved(plan)).at(-1);
    expect(last).toMatchObject({ fault: { code: 'moved', message: expect.stringContaining('it was unreachable') } });
  });

  test('is rejected immediately if it was edited or comes from another controller', async () => {
    const plan = await bed.controller.plan();
    await expect(applySaved(plan, 'b'.repeat(64) as Sha256)).rejects.toThrow('the saved plan does not match plan');
  });
});
