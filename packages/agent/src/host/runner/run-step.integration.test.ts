import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { StepRequest, StepResult } from './request.ts';

const RUN_STEP = fileURLToPath(new URL('./run-step.ts', import.meta.url));

describe('runStep', () => {
  let dir: string;
  let spool: string;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'step-'));
    spool = join(dir, 'spool');
    mkdirSync(spool);
  });
  afterEach(() => rmSync(dir, { recursive: true }));

  const defaults: Omit<StepRequest, 'argv' | 'spool'> = {
    as: undefined,
    directory: '/',
    environment: { PATH: '/usr/bin:/bin' },
    input: undefined,
    timeoutMs: 60_000,
    tty: false,
    uninterruptible: false,
    hide: [],
  };

  const start = (argv: readonly string[], overrides: Partial<StepRequest> = {}) => {
    writeFileSync(join(dir, 'request.json'), JSON.stringify({ ...defaults, argv, spool, ...overrides }));
    const code = `import(${JSON.stringify(RUN_STEP)}).then((m) => m.runStep(${JSON.stringify(dir)})).then(() => process.exit())`;
    return spawn(process.execPath, ['-e', code], { stdio: ['ignore', 'inherit', 'inherit'], env: {} });
  };
  const run = async (argv: readonly string[], overrides: Partial<StepRequest> = {}): Promise<StepResult> => {
    await once(start(argv, overrides), 'exit');
    return JSON.parse(readFileSync(join(spool, 'result.json'), 'utf8'));
  };
  const printed = (stream: string): string => readFileSync(join(spool, stream), 'utf8');

  it('passes the input, spools both streams byte for byte, and records the result', async () => {
    const result = await run(['sh', '-c', 'cat; printf "\\0\\377" >&2; exit 7'], { input: 'line\n' });
    expect(result).toEqual({ exitCode: 7, signal: null, timedOut: false });
    expect(printed('stdout')).toBe('line\n');
    expect([...readFileSync(join(spool, 'stderr'))]).toEqual([0, 255]);
    expect(existsSync(join(dir, 'request.json'))).toBe(false);
  });

  it('reports how much it omitted from output that is longer than the spool', async () => {
    const result = await run(['head', '-c', String(3 * 2 ** 20), '/dev/zero'], { maxSpoolBytes: 2 * 2 ** 20 });
    expect(result).toMatchObject({ exitCode: 0, omittedBytes: 2 ** 20 });
  });

  it('reports that it has replaced a secret in streamed output', async () => {
    expect(await run(['echo', 'swordfish'], { streamed: true, hide: ['swordfish'] })).toMatchObject({ redacted: true });
    expect(printed('stdout')).toBe('***\n');
  });

  it('stops a paused program at its time limit', async () => {
    const result = await run(['yes'], { streamed: true, maxSpoolBytes: 2 ** 20, timeoutMs: 1_000 });
    expect(result).toEqual({ exitCode: null, signal: 'SIGTERM', timedOut: true });
    expect(existsSync(join(spool, 'stdout.3'))).toBe(false);
  });

  it('runs several programs in sequence', async () => {
    const echo = (word: string): readonly string[] => ['sh', '-c', `echo ${word}`];
    expect(await run(echo('one'), { next: [echo('two')] })).toMatchObject({ exitCode: 0, reached: 1 });
    expect(printed('stdout')).toBe('one\ntwo\n');
  });

  it('stops at the first program that fails and reports its index', async () => {
    const result = await run(['true'], {
      next: [
        ['sh', '-c', 'exit 3'],
        ['sh', '-c', 'echo never'],
      ],
    });
    expect(result).toMatchObject({ exitCode: 3, reached: 1 });
    expect(printed('stdout')).toBe('');
  });

  it('does not start further programs after the timeout', async () => {
    const result = await run(['sleep', '60'], { next: [['sh', '-c', 'echo never']], timeoutMs: 300 });
    expect(result).toMatchObject({ timedOut: true, reached: 0 });
    expect(printed('stdout')).toBe('');
  });

  it('reports the signal that killed the program', async () => {
    expect(await run(['sh', '-c', 'kill -9 $$'])).toEqual({ exitCode: null, signal: 'SIGKILL', timedOut: false });
  });

  it('kills the program and its children at the timeout', async () => {
    const result = await run(['sh', '-c', 'sleep 60 & echo $!; wait'], { timeoutMs: 300 });
    expect(result).toEqual({ exitCode: null, signal: 'SIGTERM', timedOut: true });
    expect(() => process.kill(Number(printed('stdout')), 0)).toThrow('ESRCH');
  });

  it('lets an uninterruptible program finish and only reports the timeout', async () => {
    const result = await run(['sh', '-c', 'sleep 1; echo done'], { timeoutMs: 100, uninterruptible: true });
    expect(result).toEqual({ exitCode: 0, signal: null, timedOut: true });
    expect(printed('stdout')).toBe('done\n');
  });

  it('does not wait for output from background children', async () => {
    const result = await run(['sh', '-c', '(sleep 120; echo late) & echo early']);
    expect(result.exitCode).toBe(0);
    expect(printed('stdout')).toBe('early\n');
  });

  it('reports the background programs that it stops', async () => {
    const { backgroundNotice } = await run(['sh', '-c', 'nohup sleep 30 >/dev/null 2>&1 & echo $!']);
    expect(backgroundNotice).toContain(`(pid ${printed('stdout').trim()})`);
    expect(printed('stderr')).toBe(
      `[rolecall: ${backgroundNotice}. To keep a program running, declare it with \`unit\` and \`service\`.]\n`,
    );
  });

  it('reports them after another exit code too, but not in the output', async () => {
    const { backgroundNotice } = await run(['sh', '-c', 'sleep 30 >/dev/null 2>&1 & echo own >&2; exit 75']);
    expect(backgroundNotice).toContain('sleep (pid');
    expect(printed('stderr')).toBe('own\n');
  });

  it('terminates the program when the runner receives SIGTERM', async () => {
    const runner = start(['sh', '-c', 'echo up; sleep 60']);
    for (let round = 0; round < 200 && !(existsSync(join(spool, 'stdout')) && printed('stdout') !== ''); round++) {
      await new Promise((resolve) => setTimeout(resolve, 25));
    }
    runner.kill('SIGTERM');
    await once(runner, 'exit');
    expect(JSON.parse(readFileSync(join(spool, 'result.json'), 'utf8'))).toMatchObject({
      signal: 'SIGTERM',
      timedOut: false,
    });
  });

  it('allocates a terminal on request', async () => {
    const result = await run(['sh', '-c', 'test -t 0 && test -t 1 && stty size; echo end; exit 4'], { tty: true });
    expect(result).toEqual({ exitCode: 4, signal: null, timedOut: false });
    expect(printed('terminal')).toBe('40 120\r\nend\r\n');
  });

  it('does not hang up on a program that closes its terminal', async () => {
    const result = await run(['sh', '-c', 'exec <&- >&- 2>&-; sleep 0.5'], { tty: true });
    expect(result).toEqual({ exitCode: 0, signal: null, timedOut: false });
  });

  it.each([
    [['no-such-program-here'], 127, 'could not be started: the program or the directory'],
    [['/etc/passwd'], 126, 'EACCES'],
    [['a\0b'], 126, 'null bytes'],
  ])('explains why %j could not be started', async (argv, exitCode, text) => {
    expect((await run(argv)).exitCode).toBe(exitCode);
    expect(printed('stderr')).toContain(text);
  });
});
