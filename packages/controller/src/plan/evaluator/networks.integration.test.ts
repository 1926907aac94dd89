import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { EvaluatorCallOf } from '@rolecall/protocol';
import { type Evaluator, openEvaluator } from './evaluator.ts';

/** The example whose hosts have a private and a public address. */
const EXAMPLE = join(import.meta.dirname, '../../../../../examples/networks/site.ts');

let dir: string;
let site: Evaluator;

const peers = [1, 2, 3].map((number) => {
  const link = { name: 'eth0', mac: '', mtu: 1500, up: true, speed: null };
  const addresses = [`10.20.0.${number}/16`, `203.0.113.${number}/24`];
  const net = { interfaces: [{ ...link, addresses }], address: `203.0.113.${number}`, gateway: null, nameservers: [] };
  return { name: `node-${number}`, address: `10.20.0.${number}`, labels: {}, facts: { net } };
});

beforeAll(async () => {
  const bundled = await bundleSite(EXAMPLE, {}, undefined, true);
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  dir = mkdtempSync(join(tmpdir(), 'rolecall-networks-'));
  const evaluations = { find: async () => undefined, keep: () => undefined };
  site = openEvaluator(await bundled.content(), { root: dir, evaluations });
});
afterAll(async () => {
  await site?.close();
  rmSync(dir, { recursive: true, force: true });
});

test('uses the private network internally and the public one externally, including after a move', async () => {
  const { uses } = await site.ask({ call: 'site' });
  const params = await site.ask({ call: 'params', use: 'waku' as never, params: uses[0]?.params ?? {} });
  const context = { use: 'waku', params, peers, record: { founder: 'node-1', formed: true }, decided: {} };
  for (const number of [1, 3]) {
    const call = { call: 'resources', ...context, host: `node-${number}` } as unknown as EvaluatorCallOf<'resources'>;
    const settings = (await site.ask(call)).find(({ key }) => key === '/etc/waku/waku.env')?.params.content;
    expect(settings).toContain(`WAKUNODE2_EXT_IP="203.0.113.${number}"\n`);
    expect(settings).toContain(`WAKUNODE2_METRICS_SERVER_ADDRESS="10.20.0.${number}"\n`);
  }
  const request = {
    recipe: 'move',
    use: 'waku',
    host: 'node-1',
    to: 'node-3',
    given: {},
    former: 'none',
    ticket: 'move-1',
  };
  const move = { call: 'recipe', ...context, wish: request } as unknown as EvaluatorCallOf<'recipe'>;
  const { steps } = await site.ask(move);
  expect(steps).toContainEqual(expect.objectContaining({ does: 'apply', hosts: ['node-3'], becomes: 'node-1' }));
});
