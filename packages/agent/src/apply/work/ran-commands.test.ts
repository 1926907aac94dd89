import { reportForRevision } from '../../connection/link/report-sender.ts';
import { RanCommands } from './ran-commands.ts';

const work = { id: 'r-1/web@a/converge/1#0', hide: ['hunter2!'] };
const done = { exitCode: 0, signal: null, timedOut: false, stdout: '', stderr: '' };
const hostOf = (ran: RanCommands, run = async () => done) => ran.noting({ run } as never, work);

test('returns the commands of a resource once, with secrets redacted', async () => {
  const ran = new RanCommands();
  const host = hostOf(ran);
  expect(await host.run({ argv: ['app', '--password', 'hunter2!'], next: [['true']], timeoutMs: 1 })).toBe(done);
  expect(ran.take(work.id)).toEqual([{ command: "app --password '‹secret›'; true", durationMs: expect.any(Number) }]);
  expect(ran.take(work.id)).toEqual([]);
});

test('records failed commands too, and keeps only the first ten', async () => {
  const ran = new RanCommands();
  const host = hostOf(ran, () => Promise.reject(new Error('no')));
  for (let i = 0; i < 30; i++) await expect(host.run({ argv: [`a${i}`], timeoutMs: 1 })).rejects.toThrow('no');
  expect(ran.take(work.id).map(({ command }) => command)).toEqual(Array.from({ length: 10 }, (_, i) => `a${i}`));
});

test('omits commands from reports to an older controller', () => {
  const report = { report: 'resource', outcome: 'changed', commands: [{ command: 'true', durationMs: 1 }] } as never;
  expect(reportForRevision(7, report)).toBe(report);
  expect(reportForRevision(6, report)).toEqual({ report: 'resource', outcome: 'changed' });
});
