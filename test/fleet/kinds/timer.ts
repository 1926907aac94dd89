import { type KindsHost, resource } from './kinds-host.ts';

/** Defines the tests for timers: schedules, users and mutual exclusion. */
export function timerClaims(getHost: () => KindsHost): void {
  const job = (name: string, more: object = {}) =>
    resource('timer', { name, argv: ['/bin/true'], calendar: 'daily', ...more });
  const nextOf = (name: string) => getHost().sh(`systemctl show -P NextElapseUSecRealtime ${name}.timer`);

  test('creates a timer and repairs manual changes', async () => {
    const timer = job('made', { spreadMs: 3_600_000, catchUp: true });
    const tamper = "systemctl disable --now made.timer; sed -i 's/=daily/=weekly/' /etc/systemd/system/made.timer";
    expect(await getHost().settles([timer], tamper)).toEqual([
      'timer:made timer: text',
      'timer:made enabled: false → true',
      'timer:made running: false → true',
    ]);
  });

  test.each([true, false])('a new time that has passed does not start the job (catchUp: %s)', async (catchUp) => {
    const name = `moved-${catchUp}`;
    const argv = ['/bin/sh', '-c', `echo ran >>/run/${name}.log`];
    const at = async (when: string) =>
      job(name, { argv, catchUp, calendar: await getHost().sh(`date -u -d '${when}' '+%T UTC'`) });
    const runs = () => getHost().sh(`wc -l </run/${name}.log`);
    await getHost().apply(job(name, { argv, catchUp, calendar: '*:*:*' }));
    await getHost().until(`[ -s /run/${name}.log ]`);
    // A drop-in ends the runs, but the timer stays active and remembers the last one.
    const dropIn = `/run/systemd/system/${name}.timer.d`;
    await getHost().sh(`mkdir ${dropIn}; printf '[Timer]\\nOnCalendar=\\nOnCalendar=yearly\\n' >${dropIn}/a.conf
      systemctl daemon-reload; sleep 3; rm -r ${dropIn}`);
    const [before, moved] = [await runs(), await at('-1 second')];
    expect(await getHost().apply(moved)).toMatchObject({ outcome: 'changed' });
    await getHost().sh('sleep 2');
    expect(await runs()).toBe(before);
    await getHost().remove(moved);
  });

  test('a new command keeps a run that is being delayed', async () => {
    const delayed = (argv: string[]) => job('delayed', { argv, calendar: '*:*:*', spreadMs: 30 * 86_400_000 });
    await getHost().apply(delayed(['/bin/true']));
    const next = await nextOf('delayed');
    await getHost().sh('sleep 2');
    expect(await getHost().apply(delayed(['/bin/echo']))).toMatchObject({ outcome: 'changed' });
    expect(await nextOf('delayed')).toBe(next);
  });

  test('the randomized delay is stable on a host and differs between timers', async () => {
    const spread = (name: string) => job(name, { spreadMs: 20 * 3_600_000 });
    await getHost().apply(spread('one'), spread('two'));
    const [first, second] = [await nextOf('one'), await nextOf('two')];
    expect(first).not.toBe(second);
    for (let round = 0; round < 3; round++) {
      await getHost().sh('systemctl daemon-reload; systemctl restart one.timer two.timer');
      expect([await nextOf('one'), await nextOf('two')]).toEqual([first, second]);
    }
  });

  test('runs its program with unchanged arguments, as its user and in its directory', async () => {
    const args = ['a b', '100%', '$HOME', 'x"y', '\\n', ';', 'ä', ''];
    const script = '{ id -un; pwd; printf "<%s>" "$@"; } >/tmp/words';
    const argv = ['/bin/sh', '-c', script, 'sh', ...args];
    for (const mutex of [undefined, 'words']) {
      const more = { argv, user: 'daemon', directory: '/usr/share', ...(mutex === undefined ? {} : { mutex }) };
      await getHost().apply(job('words', more));
      await getHost().sh('rm -f /tmp/words; systemctl start words.service');
      expect(await getHost().sh('cat /tmp/words')).toBe(
        ['daemon', '/usr/share', args.map((arg) => `<${arg}>`).join('')].join('\n'),
      );
    }
  });

  test('jobs with the same mutex never overlap, and fail if they wait too long', async () => {
    const argv = ['/bin/sh', '-c', 'echo in >>/run/heavy; sleep 2; echo out >>/run/heavy'];
    await getHost().apply(
      job('heavy-1', { argv, mutex: 'heavy' }),
      job('heavy-2', { argv, mutex: 'heavy' }),
      job('hasty', { argv, mutex: 'heavy', mutexWaitMs: 0 }),
    );
    await getHost().sh('systemctl start --no-block heavy-1.service heavy-2.service');
    await getHost().until('[ -e /run/heavy ]');
    await getHost().sh('systemctl start hasty.service');
    expect(await getHost().sh('systemctl show -P ExecMainStatus hasty.service')).toBe('75');
    await getHost().until('[ "$(wc -l </run/heavy)" = 4 ]');
    expect(await getHost().sh('cat /run/heavy')).toBe('in\nout\nin\nout');
  });

  test('refuses an invalid calendar expression before writing anything', async () => {
    expect((await getHost().apply(job('bad', { calendar: 'dayly' }))).fault?.message).toContain('dayly');
    expect(await getHost().sh('ls /etc/systemd/system | grep bad')).toBe('');
  });
}
