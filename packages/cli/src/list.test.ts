import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { startController } from '../../controller/src/index.ts';
import { commands } from './commands.ts';

let data: string;
let controller: Awaited<ReturnType<typeof startController>>;
beforeAll(async () => {
  data = mkdtempSync(join(tmpdir(), 'rolecall-lists-'));
  const agentFiles = () => Promise.reject(new Error('no host is enrolled here'));
  controller = await startController({ data, port: 0, advertise: '127.0.0.1', logLevel: 'silent', agentFiles });
});
afterAll(async () => {
  await controller?.close();
  rmSync(data, { recursive: true, force: true });
});

/** Runs a command and resolves with its first write to stdout. */
async function printed(name: string, ...args: readonly string[]): Promise<string> {
  const command = new Command(name).exitOverride();
  return new Promise((resolve, reject) => {
    const stdout = { write: (text: string) => resolve(text) } as unknown as NodeJS.WriteStream;
    const context = { stdout, stderr: process.stderr, environment: {}, options: { data } };
    void commands
      .find((entry) => entry.name === name)
      ?.load()
      .then(({ define }) => {
        define(command, context);
        return command.parseAsync([...args], { from: 'user' });
      })
      .catch(reject);
  });
}

test.each([
  ['runs', [], 'runs/1'],
  ['jobs', [], 'jobs/1'],
  ['locks', [], 'locks/1'],
  ['identity', [], 'identities/1'],
  ['drift', [], 'drift/1'],
  ['hosts', [], 'hosts/1'],
  ['audit', [], 'audit/1'],
  ['tokens', [], 'tokens/1'],
  ['tokens', ['list'], 'tokens/1'],
  ['secrets', [], 'secrets/1'],
  ['secrets', ['list'], 'secrets/1'],
  ['packs', [], 'packs/1'],
  ['packs', ['list'], 'packs/1'],
  ['artifacts', [], 'artifacts/1'],
  ['artifacts', ['list'], 'artifacts/1'],
  ['enroll', ['list'], 'enrolment-tokens/1'],
])('%s %j prints a table, or JSON with --json', async (name, args, schema) => {
  expect(JSON.parse(await printed(name, ...args, '--json'))).toMatchObject({ schema: `rolecall/${schema}` });
  expect(await printed(name, ...args)).not.toContain('{');
});

test('`runs show` reports that there are no runs yet', async () => {
  await expect(printed('runs', 'show')).rejects.toThrow('no recent applies');
});

test.each([
  'tokens revoke typo',
  'enroll revoke typo',
  'hosts revoke typo',
  'hosts remove typo --yes',
  'relays revoke typo',
  'secrets remove typo',
  'schedules remove typo',
  'maintenance remove typo',
  'sites unfollow typo',
  'locks release cluster:typo:topology',
  'identity forget typo@a',
  'runs cancel typo',
  'approvals withdraw typo',
])('%s fails with the unknown name', async (line) => {
  const [name = '', ...args] = line.split(' ');
  await expect(printed(name, ...args)).rejects.toThrow('typo');
});

test.each([
  ['schedules', ['drift', '--name', 'nightly', '--cron', '0 3 * * *']],
  ['maintenance', ['add', 'night', '--from', '01:00', '--until', '03:00']],
])('%s refuses an ambiguous time zone, and explains a misleading one', async (name, args) => {
  await expect(printed(name, ...args, '--time-zone', 'bst')).rejects.toThrow('would mean Asia/Dhaka');
  await printed(name, ...args, '--time-zone', 'Etc/GMT+5');
  expect(await printed(name)).toContain('Etc/GMT+5 = UTC-5');
});
