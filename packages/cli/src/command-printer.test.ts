import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { CommandEvent } from '@rolecall/protocol';
import { CommandPrinter, type OutputFormat } from './command-printer.ts';

const output = (host: string, data: string | Uint8Array) => ({
  ...{ is: 'output', host, stream: 'stdout' },
  bytes: Buffer.from(data).toString('base64'),
});
const ended = (host: string, more = {}) => ({ is: 'ended', host, exitCode: 0, signal: null, fault: null, ...more });

async function print(format: OutputFormat, ...events: readonly object[]) {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const texts = Promise.all([buffer(stdout), buffer(stderr)]);
  const printer = new CommandPrinter({ stdout, stderr } as never, format);
  let exit = 0;
  for (const event of events) exit |= await printer.print(event as CommandEvent);
  stdout.end();
  stderr.end();
  const [out, err] = await texts;
  return { exit, stdout: out.toString('latin1'), stderr: err.toString() };
}

test('binary output is written unchanged with --raw, and fails without', async () => {
  const events = [output('a', Buffer.from([0, 255, 13, 10])), ended('a')];
  expect(await print('raw', ...events)).toEqual({ exit: 0, stdout: '\0\xff\r\n', stderr: '' });
  expect(await print('lines', ...events)).toMatchObject({ exit: 4, stderr: expect.stringContaining('Use --raw') });
});

test('fails with --raw if a secret was redacted', async () => {
  const events = [output('a', '***'), ended('a', { redacted: true })];
  expect(await print('raw', ...events)).toMatchObject({ exit: 4, stderr: expect.stringContaining('a secret') });
  expect(await print('lines', ...events)).toEqual({ exit: 0, stdout: 'a | ***\n', stderr: '' });
});

test.each(['lines', 'raw', 'jsonl'] as const)(
  'fails on incomplete output in %s format even if the program succeeded',
  async (format) => {
    const fault = { code: 'output_incomplete', message: 'the output is incomplete.' };
    const { exit, stdout, stderr } = await print(format, ended('a', { fault }));
    expect(exit).toBe(4);
    expect(stdout + stderr).toContain(fault.message);
  },
);

test('flushes a very long line early, without mixing it with output from another host', async () => {
  const long = 'x'.repeat(70_000);
  expect((await print('lines', output('a', long))).stdout).toBe(`a | ${long}`);
  const events = [output('a', long), output('a', long), output('b', 'hi\n'), output('a', 'end'), ended('a')];
  expect((await print('lines', ...events)).stdout).toBe(`a | ${long}${long}\nb | hi\na | end\n`);
});

test('prints each state of a progress meter as a line, but keeps the lines of piped data', async () => {
  const chunks = ['\r10%\r50', '%\x1b[K\r', '\n\r\ndone\r'].map((text) => output('a', text));
  const progress = await print('lines', ...chunks.map((event) => ({ ...event, stream: 'stderr' })), ended('a'));
  expect(progress.stderr).toBe('a | 10%\na | 50%\\x1b[K\na | \na | done\n');
  expect((await print('lines', output('a', 'x\ry\n'))).stdout).toBe('a | x\\x0dy\n');
});
