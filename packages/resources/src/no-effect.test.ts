import { FakeHost, type Given } from './fake-host.ts';
import { type KnownKind, kinds } from './kinds.ts';
import { providers } from './providers.ts';
import { timerText } from './timer/units.ts';

async function warningsFor(given: Given, kind: KnownKind, declared: object): Promise<readonly string[]> {
  const [host, params] = [new FakeHost(given), kinds[kind].params.parse(declared)];
  const [found] = await providers[kind].read(host, [params]);
  if (found?.is === 'present') return providers[kind].warnings?.(params, found.state) ?? [];
  expect(found?.is).toBe('absent');
  return (await providers[kind].affects?.(host, { params, state: undefined, going: false })) ?? [];
}

const containing = (texts: readonly string[]): readonly unknown[] => texts.map((text) => expect.stringContaining(text));
const systemd = (...units: readonly string[]) => ({ argv: ['systemctl', 'show', '…'], stdout: units.join('\n\n') });

describe('cron', () => {
  const job = { name: 'a', schedule: '@daily', command: 'true' };
  const installed = { '/usr/bin/crontab': '', '/etc/passwd': 'root:x:0:0::/root:/bin/sh\n' };
  const files = { ...installed, '/etc/cron.d/a': '' };
  const unit = (name: string, load: string, active = 'inactive', file = '') =>
    `Id=${name}\nLoadState=${load}\nActiveState=${active}\nUnitFileState=${file}`;
  const running = unit('cron.service', 'loaded', 'active', 'enabled');
  const missing = ['cron.service', 'cron.target', 'cronie.service', 'crond.service'].map((name) =>
    unit(name, 'not-found'),
  );

  test.each([
    ['running', [running], []],
    ['stopped', [unit('cron.service', 'loaded', 'inactive', 'enabled')], ['cron.service is not running']],
    ['disabled', [unit('cron.service', 'loaded', 'active', 'disabled')], ['stops running at the next boot']],
    ['masked', [unit('cron.service', 'masked')], ['masked: false']],
    ['replaced', [unit('cron.service', 'masked'), unit('cron.target', 'loaded', 'active')], []],
    ['cronie', [...missing, unit('cronie.service', 'loaded', 'failed')], ['cronie.service is not running']],
    ['unknown', missing, ['could not check whether a cron daemon is running']],
  ])('checks a daemon that is %s, for new and existing jobs', async (_, units, expected) => {
    const commands = [systemd(...units)];
    expect(await warningsFor({ files, commands }, 'cron', job)).toEqual(containing(expected));
    expect(await warningsFor({ files: installed, commands }, 'cron', job)).toEqual(containing(expected));
  });

  test('warns about a missing user only if the job exists', async () => {
    const [commands, params] = [[systemd(running)], { ...job, user: 'ann' }];
    expect(await warningsFor({ files, commands }, 'cron', params)).toEqual(containing(['user ann does not exist']));
    expect(await warningsFor({ files: installed, commands }, 'cron', params)).toEqual([]);
  });
});

describe('timer', () => {
  const job = { name: 'job', argv: ['job'], calendar: 'daily' };
  const files = {
    '/etc/systemd/system/job.service': '',
    '/etc/systemd/system/job.timer': timerText(kinds.timer.params.parse(job)),
  };

  test.each([
    ['timer', '[Timer]\nOnCalendar=\nOnCalendar=2099-01-01', ['/run/b.conf sets OnCalendar']],
    ['timer', '[Timer]\nUnit=other.service', ['sets Unit']],
    ['service', '[Service]\n ExecStart = \nExecStart=/bin/true', ['sets ExecStart']],
    ['service', '[Unit]\nConditionPathExists=/enabled', ['sets ConditionPathExists']],
    ['service', '[Service]\nNice=5\n# ExecStart=', []],
  ])('checks a drop-in of the %s with %j', async (type, content, expected) => {
    const given = {
      files: { ...files, '/run/a.conf': '[Unit]\nDescription=A', '/run/b.conf': content },
      commands: [systemd(`Id=job.${type}\nDropInPaths=/run/a.conf /run/b.conf`)],
    };
    expect(await warningsFor(given, 'timer', job)).toEqual(containing(expected));
  });

  test('warns if no run is scheduled, unless the calendar is about to change', async () => {
    const given = { files, commands: [systemd('Id=job.timer\nActiveState=active\nSubState=elapsed')] };
    expect(await warningsFor(given, 'timer', job)).toEqual(containing(['not scheduled to run again']));
    expect(await warningsFor(given, 'timer', { ...job, calendar: 'weekly' })).toEqual([]);
  });
});

test.each<[KnownKind, object, object]>([
  ['filesystem', { options: ['-m', '5'] }, { options: ['-m', '1'] }],
  ['package', { recommends: false }, { recommends: true }],
  ['user', { system: false }, { system: true }],
  ['group', { system: false }, { system: true }],
])('%s warns if a parameter changes that only its creation uses', (kind, before, params) => {
  const { warningsAboutEdit } = providers[kind];
  expect(warningsAboutEdit?.(before, params, {})).toEqual(containing(['has no effect']));
  expect(warningsAboutEdit?.(before, params, undefined)).toEqual([]);
  expect(warningsAboutEdit?.(params, params, {})).toEqual([]);
});

test.each([
  ['active', ['starts its job at once']],
  ['inactive', []],
])('a new schedule for a timer that is %s announces whether its job may start', async (state, expected) => {
  const params = { name: 'logrotate.timer', dropIn: 'time', content: '[Timer]\nOnCalendar=\nOnCalendar=03:00\n' };
  const commands = [systemd(`Id=logrotate.timer\nActiveState=${state}`)];
  expect(await warningsFor({ commands }, 'unit', params)).toEqual(containing(expected));
});

describe('hostsEntry', () => {
  const entry = { name: 'db', address: '10.0.0.5' };

  test.each([
    ['hosts: files mdns4_minimal [NOTFOUND=return] dns', []],
    ['hosts: resolve [!UNAVAIL=return] dns', []],
    ['passwd: files', []],
    ['passwd: files\nhosts: dns # files', ['lacks "files"']],
    ['hosts:\tdns files', ['"dns" before "files"']],
  ])('checks %j, for new and existing entries', async (nsswitch, expected) => {
    for (const hosts of ['', '10.0.0.5 db\n']) {
      const files = { '/etc/hosts': hosts, '/etc/nsswitch.conf': nsswitch };
      expect(await warningsFor({ files }, 'hostsEntry', entry)).toEqual(containing(expected));
    }
  });

  test.each([
    [{ stdout: 'hosts: dns' }, 'lacks "files"'],
    [{ exitCode: 1 }, 'could not check'],
  ])('follows a linked nsswitch.conf: %j', async (result, expected) => {
    const files = { '/etc/nsswitch.conf': { type: 'link', target: '/etc/other' } } as const;
    const commands = [{ argv: ['cat', '--', '/etc/nsswitch.conf'], ...result }];
    expect(await warningsFor({ files, commands }, 'hostsEntry', entry)).toEqual(containing([expected]));
  });
});

test('a plan predicts that a unit in /etc/systemd/system cannot be masked', async () => {
  const host = new FakeHost({ files: { '/etc/systemd/system/own.service': '[Service]\n' } });
  const foresee = (params: object) => providers.service.foresee?.(host, { params, found: { is: 'absent' } }, new Map());
  await expect(foresee({ name: 'own', masked: true })).rejects.toThrow('cannot mask own while /etc/systemd/system/own');
  await expect(foresee({ name: 'own', running: false })).resolves.toBeUndefined();
  await expect(foresee({ name: 'packaged', masked: true })).resolves.toBeUndefined();
});
