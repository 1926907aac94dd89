import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import { BUCKET } from '../../test/fleet/backups/s3-server.ts';
import { succeed } from '../../test/fleet/harness/commands.ts';
import { megabytes, type Row } from '../row.ts';
import { type Bench, type BenchSubject, TIMEOUT_MS } from './subject.ts';
import { type Usage, usageOf } from './usage.ts';

export const NEW_SHARE = 0.01;

const controllerDisk = ({ fleet }: Bench): number =>
  Number.parseInt(execFileSync('du', ['-sB1', fleet.controller.data], { encoding: 'utf8', timeout: 60_000 }), 10);

async function runBare(bench: Bench, subject: BenchSubject): Promise<Usage> {
  const target = `${BUCKET}/bare`;
  const argv = ['sh', '-ec', await subject.bareScript(bench, target), 'bare-backup'];
  const usage = await usageOf(bench.host, 'bare-backup', async () => {
    const { exitCode, stderr } = await bench.host.exec(argv, { timeoutMs: TIMEOUT_MS });
    if (exitCode !== 0) throw new Error(`the backup without Rolecall failed: ${stderr}`);
  });
  await bench.s3.mc('rm', '--recursive', '--force', `store/${target}`);
  return usage;
}

/** Takes a full backup of `bytes` of data with and without Rolecall, and another after adding a little. */
export async function measure(bench: Bench, subject: BenchSubject, bytes: number): Promise<readonly Row[]> {
  const command = () => succeed(bench.fleet, ['backup', subject.role.use, '-y'], { timeoutMs: TIMEOUT_MS });
  const bare = await runBare(bench, subject);
  const diskBefore = controllerDisk(bench);
  const loads = [loadavg()[0]];
  const full = await usageOf(bench.host, 'back-up', command);
  loads.push(loadavg()[0]);
  if (Math.min(bare.sent, full.sent) < bytes * 0.95)
    throw new Error(`expected full backups of ${bytes} bytes, but they sent ${bare.sent} and ${full.sent}`);
  await subject.write(bench, bytes * NEW_SHARE);
  const next = await usageOf(bench.host, 'back-up', command);
  const time = (seconds: number): string => `${seconds.toFixed(1)} s, ${(seconds / bare.seconds).toFixed(2)} ×`;
  const row = (what: string, measured: string, budget = ''): Row => ({ what, measured, budget });
  return [
    row("growth of the controller's disk", megabytes(controllerDisk(bench) - diskBefore), '10 MB'),
    row('peak memory', megabytes(Math.max(full.memory, next.memory)), '512 MB'),
    row('extra disk on the host', megabytes(Math.max(full.extraDisk, next.extraDisk)), 'no second copy'),
    row('sent after 1 % of new data', `${((100 * next.sent) / full.sent).toFixed(1)} %`, '5 %'),
    row('bare tool', `${bare.seconds.toFixed(1)} s, ${megabytes(bare.memory)}`),
    row('full backup, on the host', time(full.hostSeconds), '1.3 ×'),
    row('full backup, whole command', time(full.seconds), '1.3 ×'),
    row('next backup, on the host', `${next.hostSeconds.toFixed(1)} s`),
    row('load average after each full backup', loads.map((load) => load?.toFixed(1)).join(', ')),
  ];
}
