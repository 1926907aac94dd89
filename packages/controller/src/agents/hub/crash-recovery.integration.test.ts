import { addCommand } from '../../store/commands/commands.ts';
import { commit } from '../../store/core/commit.ts';
import { runScript } from '../../store/testing/for-tests.ts';
import { ControllerProcess } from '../../testing/controller-process.ts';
import { enrolled, HELLO, RawAgentConnection } from '../../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../../testing/live-controller.ts';

let live: LiveController;
let identity: ClientCredentials;
let host: Awaited<ReturnType<typeof enrolled>>['host'];
const REPORTS = 200;
beforeEach(async () => {
  live = await LiveController.open();
  ({ host, ...identity } = await enrolled(live, 'a'));
  await live.inStore(async (database) => {
    for (let i = 1; i <= REPORTS; i++)
      await commit(database, addCommand({ id: `c${i}`, host, operator: 'admin', argv: ['true'] }));
    // Record the sequence numbers that each commit stores. Report N ends the Nth command.
    await runScript(
      database,
      `
      CREATE TABLE stored (seq INTEGER);
      CREATE TRIGGER note_update AFTER UPDATE ON report_mark BEGIN
        INSERT INTO stored SELECT rowid FROM command WHERE rowid > OLD.seq AND rowid <= NEW.seq; END;
      CREATE TRIGGER note_insert AFTER INSERT ON report_mark WHEN NEW.seq > 0 BEGIN INSERT INTO stored VALUES (NEW.seq); END;
    `,
    );
  });
  await live.stop();
});
afterEach(() => live.close());

const stored = async () =>
  (await live.inStore(async (database) => database.all<{ seq: number }>('SELECT seq FROM stored ORDER BY rowid'))).map(
    ({ seq }) => seq,
  );
const endedCommands = async () =>
  (await live.inStore(async (database) => database.all('SELECT id FROM command WHERE ended IS NOT NULL'))).length;
const upTo = (last: number) => Array.from({ length: last }, (_, i) => i + 1);
const greeting = (acknowledged: number, lastSeq: number) => ({ lastSeq, firstUnacknowledged: acknowledged + 1 });
const reportOf = (seq: number) => ({
  type: 'report',
  seq,
  body: { report: 'command', command: `c${seq}`, exitCode: 0, signal: null },
});

test('stores reports exactly once if killed between commit and acknowledgement', async () => {
  const dying = await ControllerProcess.start(live, 3);
  const link = await RawAgentConnection.greeted(dying, identity, greeting(0, 5));
  for (const seq of upTo(3)) link.send(reportOf(seq));
  expect(await dying.ended()).toBe('SIGKILL');
  expect(await stored()).toEqual([1, 2, 3]);
  const next = await ControllerProcess.start(live);
  try {
    // The agent received at most two acknowledgements, so it resends everything after them.
    const again = await RawAgentConnection.open(next, identity);
    again.send({ ...HELLO, ...greeting(2, 5) });
    expect((await again.next('welcome')).acknowledged).toBe(3);
    for (const seq of [3, 4, 5]) again.send(reportOf(seq));
    while ((await again.next('acknowledge')).seq < 5);
    again.cut();
  } finally {
    await next.kill();
  }
  expect([await stored(), await endedCommands()]).toEqual([upTo(5), 5]);
});

/** Sends five reports every 2 ms, so that many are in flight when the controller is killed. */
function sendSlowly(link: RawAgentConnection, acknowledged: number): NodeJS.Timeout {
  let seq = acknowledged;
  return setInterval(() => {
    for (let i = 0; i < 5 && seq < REPORTS; i++) link.send(reportOf(++seq));
  }, 2);
}

test('loses and duplicates no report when killed repeatedly under load', async () => {
  let acknowledged = 0;
  let kills = 0;
  for (let round = 0; acknowledged < REPORTS && round < 40; round++) {
    const controller = await ControllerProcess.start(live);
    const link = await RawAgentConnection.greeted(controller, identity, greeting(acknowledged, REPORTS));
    const sending = sendSlowly(link, acknowledged);
    const enough = acknowledged + 20 + Math.random() * 60;
    try {
      while (acknowledged < Math.min(enough, REPORTS)) acknowledged = (await link.next('acknowledge')).seq;
    } finally {
      clearInterval(sending);
    }
    if ((await controller.kill()) === 'SIGKILL') kills++;
    expect((await stored()).length).toBeGreaterThanOrEqual(acknowledged);
    expect(await stored()).toEqual(upTo((await stored()).length));
  }
  expect([acknowledged, kills > 1]).toEqual([REPORTS, true]);
  expect([await stored(), await endedCommands()]).toEqual([upTo(REPORTS), REPORTS]);
});
