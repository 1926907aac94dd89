import type { InstanceId, RunId } from '@rolecall/protocol';
import { commit } from '../../store/core/commit.ts';
import { unaddressedNotices } from '../../store/runs/run-results.ts';
import { createRun } from '../../store/runs/runs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { EMPTY_ENVIRONMENT } from '../schedule/environment.ts';
import { RunLog } from '../state/run-log.ts';
import { graph, node } from '../testing/simulation.ts';
import { reportWaits } from './report-waits.ts';
import { WaitReporter } from './wait-reporter.ts';

test('a confirmation step is announced when it is reached, and not again after a restart', async () => {
  const database = await openSqlite(':memory:');
  const [run, first] = ['r-1' as RunId, 'db@a' as InstanceId];
  const created = { event: 'created', run, site: 'shop', mode: 'apply', operator: 'ann', intent: { is: 'converge' } };
  await commit(database, createRun(created as never));
  const log = await RunLog.open(database, run);
  await log.append(
    graph(node(first), node('db.runbook-go@-', { after: [first], step: { does: 'confirm', title: 'Go?' } as never })),
  );
  async function noticesAfterRestart() {
    await reportWaits(await RunLog.open(database, run), new WaitReporter(), EMPTY_ENVIRONMENT);
    const queued = await unaddressedNotices.list(database);
    for (const { name } of queued) await commit(database, unaddressedNotices.drop(name));
    return queued.map(({ notice }) => notice.why);
  }
  expect(await noticesAfterRestart()).toEqual([]);
  await log.append({ event: 'ended', instance: first, outcome: 'ok', fault: null });
  expect(await noticesAfterRestart()).toEqual([expect.stringContaining('--confirm go')]);
  expect(await noticesAfterRestart()).toEqual([]);
  await database.close();
});
