import { type Attempt, simulate, sweepFaults } from '@rolecall/roles/sweep';
import { checkReady, printTargets } from './status.ts';

const activeTargets = ['up', 'down', 'unknown'].map((health) => ({
  health,
  labels: { job: 'a{b}', instance: health },
}));
const setup = (): Record<string, string> => ({
  '/metrics': 'prometheus_config_last_reload_success_timestamp_seconds 1.5e+03\n',
  '/api/v1/targets?state=active': JSON.stringify({ data: { activeTargets } }),
  '/api/v1/status/walreplay': '{"data":{"min":0,"max":9,"current":3}}',
});
const client = (pages: Record<string, string>, attempt: Attempt) => (path: string) =>
  attempt.call('prometheus', path, () => ({ status: path in pages ? 200 : 503, body: pages[path] ?? '' }));
const LOADED = { configuredAtMs: 1_499_999, direct: [], test: async () => true };

test('lists the targets completely or not at all, whatever call fails', () =>
  sweepFaults({
    setup,
    run: (pages, attempt) => printTargets(attempt.context(), client(pages, attempt), LOADED),
    check: (_, { status, output }) =>
      expect(output).toEqual(status === 'succeeded' ? ['down a{b} down', 'tried 2'] : []),
  }));

test('is never ready without a reply', () =>
  sweepFaults({
    setup: () => ({ '/-/ready': '' }),
    run: (pages, attempt) => checkReady(attempt.context(), client(pages, attempt)),
    check: (_, { status, fault }) => expect(status === 'succeeded').toBe(fault === undefined),
  }));

test('notices a configuration that is newer than the last reload', async () => {
  const { output } = await simulate({
    setup,
    run: (pages, attempt) =>
      printTargets(attempt.context(), client(pages, attempt), { ...LOADED, configuredAtMs: 1_500_001 }),
  });
  expect(output).toEqual(['former']);
});

describe('before the first scrape', () => {
  /** Only the targets whose names start with `good` pass a direct test. */
  async function check(...instances: readonly string[]) {
    const tested: string[] = [];
    const direct = instances.map((instance) => `a{b}=http://${instance}/metrics`);
    const test = async (url: string): Promise<boolean> => {
      tested.push(url);
      return url.startsWith('http://good');
    };
    const { output } = await simulate({
      setup,
      run: (pages, attempt) => printTargets(attempt.context(), client(pages, attempt), { ...LOADED, direct, test }),
    });
    return { output, tested };
  }

  test('counts a target that passes a direct test, and no target of the previous configuration', async () => {
    expect((await check('good:1', 'good:2')).output).toEqual(['tried 2']);
  });

  test('neither counts nor reports a target that fails it', async () => {
    expect((await check('good:1', 'bad:1', 'unknown')).output).toEqual(['tried 1']);
  });

  test('tests only the targets that Prometheus has not scraped', async () => {
    expect(await check('up', 'down', 'unknown')).toEqual({
      output: ['down a{b} down', 'tried 2'],
      tested: ['http://unknown/metrics'],
    });
  });
});

test('prints the progress of the replay until it is ready', async () => {
  const outcome = await simulate({
    setup,
    run: (pages, attempt) => checkReady(attempt.context(), client(pages, attempt)),
  });
  expect(outcome).toMatchObject({ status: 'failed', output: [expect.stringContaining('"current":3')] });
});
