import { type KindsHost, resource } from './kinds-host.ts';

/** Shell code that blocks until the agent has started the loop of a `wait` resource, whose `$0` is `until`. */
const AFTER_WAIT_STARTS = 'while ! grep -qszx unti[l] /proc/[0-9]*/cmdline; do sleep 0.2; done';

/** Defines the tests for waits and assertions: conditions, timeouts and messages. */
export function waitingClaims(getHost: () => KindsHost): void {
  test('waits for a port to open and reports progress every few seconds', async () => {
    await getHost().sh(
      `systemd-run -q --unit=late sh -c "${AFTER_WAIT_STARTS}; sleep 13; exec systemd-socket-activate --listen=8099 sleep 600"`,
    );
    const port = resource('wait', { name: 'the port', port: 8099, timeoutMs: 120_000 });
    expect((await getHost().plan(port)).changes).toMatchObject([{ kind: 'wait', action: 'run' }]);
    const { outcome, output } = await getHost().apply(port);
    expect(outcome).toBe('changed');
    expect(output).toMatch(
      /^waiting for port 8099 of 127.0.0.1, \d+ s of 120 s: .*Connection refused\nwaiting for .*, ([5-9]|\d\d+) s/,
    );
    expect(output).toMatch(/port 8099 of 127.0.0.1: ready after \d+ s\n$/);
    await getHost().isSettled([port]);
    await getHost().sh('systemctl stop late');
  });

  test('waits for a file, and skips a command that already succeeds', async () => {
    await getHost().sh(`systemd-run -q sh -c "${AFTER_WAIT_STARTS}; touch /root/late"`);
    const file = resource('wait', { name: 'the file', path: '/root/late', everyMs: 200 });
    const program = resource('wait', { name: 'the program', command: ['grep', '-q', '', '/etc/hostname'] });
    expect(await getHost().apply(file, program)).toMatchObject({ outcome: 'changed', counts: { ok: 1, changed: 1 } });
    await getHost().isSettled([file, program]);
  });

  test('succeeds once the condition is met, even if it fails again later', async () => {
    const second = 'seen=$(cat /tmp/seen || echo 0); echo $((seen + 1)) >/tmp/seen; [ "$seen" = 1 ]';
    const flapping = resource('wait', { name: 'it wavers', command: ['sh', '-c', second], everyMs: 200 });
    expect((await getHost().apply(flapping)).outcome).toBe('changed');
  });

  test('fails at its deadline with the last result', async () => {
    const url = resource('wait', { name: 'nobody answers', url: 'http://127.0.0.1:9/', timeoutMs: 2_000 });
    expect((await getHost().apply(url)).fault).toMatchObject({
      code: 'not_in_time',
      message: expect.stringMatching(/^nobody answers: waited 2 s for http:\/\/127.0.0.1:9\/ without success: /),
    });
  });

  test('a failed assertion stops a plan or an apply and shows its hint', async () => {
    const minMemory = (atLeast: number) =>
      resource('assert', { name: 'there is memory', fact: 'mem.total', atLeast, hint: 'buy some' });
    await getHost().isSettled([minMemory(1)]);
    const file = resource('file', { path: '/root/after-assert', content: '' });
    const fault = {
      code: 'assertion_failed',
      message: expect.stringMatching(/^requirement not met: there is memory \(mem.total is \d+, less than 1e\+30\)\.$/),
      hint: 'buy some',
    };
    expect((await getHost().plan(minMemory(1e30), file)).fault).toMatchObject(fault);
    expect((await getHost().apply(minMemory(1e30), file)).fault).toMatchObject(fault);
    expect(await getHost().sh('ls /root/after-assert 2>&1')).toContain('No such file');
  });
}
