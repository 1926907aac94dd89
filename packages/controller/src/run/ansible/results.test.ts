import type { AnsibleResult, RunEvent } from '@rolecall/protocol';
import { Results } from './results.ts';

test('a long run warns once that results are omitted, and still lists a failure', async () => {
  const events: RunEvent[] = [];
  const log = { run: 'run-1', appendAll: async (added: RunEvent[]) => events.push(...added) } as never;
  const ok = { host: 'a', task: 'Ping', file: 'site.yml', line: 1, outcome: 'ok', durationMs: 0 } as AnsibleResult;
  const results = new Results(() => true);
  for (let offset = 0; offset < 21_000; offset += 100) await results.store(log, offset, Array(100).fill(ok));
  await results.store(log, 21_000, [{ ...ok, outcome: 'failed' }]);
  expect(events.slice(20_000)).toMatchObject([{ event: 'noted' }, { report: { outcome: 'failed' } }]);
});
