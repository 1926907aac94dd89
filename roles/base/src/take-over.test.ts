import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { base } from './role.ts';

/**
 * Tests the role on manually configured hosts: what it decides from the host's probe output, and what it then declares.
 */
const call = evaluate(defineSite({ name: 'test', hosts: { a: {} }, use: () => void base.on(['a']) }));
const ann = { name: 'ann', keys: [`ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'a'.repeat(43)} ann@desk`] };

const SSHD = [
  ...['listenaddress 0.0.0.0:2222', 'authorizedkeysfile .ssh/authorized_keys', 'pubkeyauthentication yes'],
  ...['authenticationmethods any', 'permitrootlogin no', 'passwordauthentication yes', 'maxauthtries 4'],
];
const LOGINS = [...SSHD.map((line) => `now ${line}`), ...SSHD.map((line) => `after ${line}`)];

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: { readonly content?: string; readonly [name: string]: unknown };
}
function onHost(name: 'resources' | 'warnings', probeLines: readonly string[], params: object = {}, logins = LOGINS) {
  const known = call({ call: 'params', use: 'base', params: { admins: [ann], ...params } as never }) as never;
  const peers = [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }];
  const use = { use: 'base', params: known, peers, record: null };
  const value = { exitCode: 0, stdout: [...probeLines, '--', ...logins, ''].join('\n'), stderr: '' };
  const answers = { found: { a: { is: 'value' as const, value } } };
  const decided = call({ call: 'decide', ...use, decided: {}, answers } as never) as never;
  return call({ call: name, ...use, decided, host: 'a' } as never) as never;
}
const on = (probeLines: readonly string[], params?: object, logins?: string[]): readonly Declared[] =>
  onHost('resources', probeLines, params, logins);
const of = (all: readonly Declared[], kind: string) => all.filter((resource) => resource.kind === kind);
const FREE = ['files 524288', 'live kernel.unprivileged_bpf_disabled 2', 'live kernel.kptr_restrict 0'];

describe('the base role on a manually configured host', () => {
  test('opens the firewall on the port where sshd listens', () => {
    const [rules] = of(on(FREE, { firewall: {} }), 'firewall');
    expect(rules?.params.ingress).toMatchObject([{ ports: [2222], comment: 'ssh' }]);
  });

  test('skips defaults that would shorten, lower or disable existing settings', () => {
    const own = [
      'journal held',
      'swap /dev/sda2',
      'limit nofile',
      'limit core',
      'apt APT::Periodic::Unattended-Upgrade 0',
    ];
    const [fresh, used] = [on(FREE), on([...FREE, ...own])];
    const kinds = (all: readonly Declared[]) => all.map(({ kind, key }) => `${kind}:${key}`);
    const gone = kinds(fresh).filter((id) => !kinds(used).includes(id));
    expect(gone.toSorted()).toEqual([
      'directory:/etc/systemd/journald.conf.d',
      'file:/etc/apt/apt.conf.d/90rolecall-upgrades',
      'file:/etc/systemd/journald.conf.d/60-rolecall.conf',
      'limits:*',
      'package:unattended-upgrades',
      'service:systemd-journald',
      'swap:all',
    ]);
    expect(kinds(used).filter((id) => id.startsWith('timezone'))).toEqual([]);
  });

  test('warns about an account that loses SSH access', () => {
    const logins = [
      ...LOGINS,
      'user bob yes 0 /bin/bash bob',
      'now passwordauthentication yes',
      'after passwordauthentication no',
    ];
    expect(onHost('warnings', FREE, { ssh: { passwords: false } }, logins)).toContainEqual(
      expect.stringMatching(/^bob will lose .*ssh_access_lost/),
    );
  });

  test('an omitted journal limit deletes no logs', () => {
    const conf = (all: readonly Declared[]) =>
      of(all, 'file').find(({ key }) => key.includes('journald'))?.params.content;
    const earlier = 'own-journal MaxRetentionSec 7776000s';
    const omitted = on([...FREE, 'journal held', earlier]);
    expect(conf(omitted)).toContain('MaxRetentionSec=7776000s');
    expect(onHost('warnings', [...FREE, 'journal held', earlier])).toEqual([
      expect.stringMatching(/^journal.keep .*setting_not_reset/),
    ]);
    expect(conf(on([...FREE, earlier]))).toContain('MaxRetentionSec=259200s');
    expect(conf(on([...FREE, 'journal held'], { journal: { size: '8GiB' } }))).not.toContain('MaxRetentionSec');
  });

  test('applies explicit site settings regardless of existing ones', () => {
    const explicit = {
      journal: { keep: '3d' },
      swap: 'off',
      openFiles: 4096,
      timezone: 'Etc/UTC',
      upgrades: { automatic: 'security' },
    };
    const used = on([...FREE, 'journal set', 'swap /dev/sda2', 'limit nofile'], explicit);
    const ids = used.map(({ kind, key }) => `${kind}:${key}`);
    expect(ids).toEqual(expect.arrayContaining(['swap:all', 'timezone:zone', 'package:unattended-upgrades']));
    expect(of(used, 'limits')[0]?.params).toMatchObject({ soft: { nofile: 4096 }, hard: { nofile: 4096 } });
  });

  test('raises the open file limit but never lowers it', () => {
    expect(of(on(FREE), 'limits')[0]?.params).toMatchObject({ soft: { nofile: 65_536 }, hard: { core: 0 } });
    expect(of(on(FREE), 'limits')[0]?.params.hard).not.toHaveProperty('nofile');
    expect(of(on(['files 4096']), 'limits')[0]?.params).toMatchObject({ hard: { nofile: 65_536 } });
  });

  test('sets only reversible sysctls, and none that other files set', () => {
    const values = (probeLines: readonly string[]) =>
      new Map(of(on(probeLines), 'sysctl').map(({ key, params }) => [key, params.value]));
    const bpf = 'kernel.unprivileged_bpf_disabled';
    expect([values([`live ${bpf} 0`]).get(bpf), values([`live ${bpf} 1`]).get(bpf)]).toEqual(['2', '1']);
    expect(values(['live kernel.kptr_restrict 2']).get('kernel.kptr_restrict')).toBe('2');
    expect(values([...FREE, 'sysctl net.ipv4.tcp_syncookies']).has('net.ipv4.tcp_syncookies')).toBe(false);
    expect(values(FREE).has('fs.suid_dumpable')).toBe(false);
  });

  test('keeps custom upgrade origins alongside the security ones', () => {
    const list = 'apt Unattended-Upgrade::Origins-Pattern::';
    const own = [
      `${list} origin=Docker,label=Docker`,
      `${list} origin=Debian,codename=\${distro_codename},label=Debian`,
    ];
    const conf = of(on([...FREE, ...own]), 'file').find(({ key }) => key.includes('90rolecall'))?.params.content;
    expect(conf).toContain('"origin=Docker,label=Docker";');
    expect(conf).not.toContain('label=Debian"');
  });

  test('keeps the shell of an admin whose account exists', () => {
    const shellOf = (logins: readonly string[]) => of(on(FREE, {}, [...LOGINS, ...logins]), 'user')[0]?.params.shell;
    expect([shellOf([]), shellOf(['user ann no 0 /bin/zsh ann'])]).toEqual(['/bin/bash', undefined]);
  });

  test('refuses a second firewall and explains how to disable the first', () => {
    const rules = { firewall: {} };
    expect(() => on([...FREE, 'firewall ufw'], rules)).toThrow(/^a already runs ufw, .*disable it with "ufw disable"/);
    expect(() => on([...FREE, 'firewall nftables'], rules)).toThrow('systemctl disable --now nftables');
    expect(of(on([...FREE, 'firewall ufw']), 'firewall')).toEqual([]);
  });

  test('applies to one host even if another is refused', () => {
    const params = call({ call: 'params', use: 'base', params: { admins: [ann], firewall: {} } as never });
    const peers = ['a', 'b'].map((name) => ({ name, address: '10.0.0.1', labels: {}, facts: {} }));
    const use = { use: 'base', params, peers, record: null };
    const answerWith = (probeLines: readonly string[]) => ({
      is: 'value',
      value: { exitCode: 0, stdout: [...FREE, ...probeLines, '--', ...LOGINS, ''].join('\n'), stderr: '' },
    });
    const answers = { found: { a: answerWith([]), b: answerWith(['firewall ufw']) } };
    const decided = call({ call: 'decide', ...use, decided: {}, answers } as never);
    const on = (host: string) => call({ call: 'resources', ...use, decided, host } as never) as never as Declared[];
    expect(of(on('a'), 'firewall')).toHaveLength(1);
    expect(() => on('b')).toThrow('b already runs ufw');
  });

  test('tolerates an outdated agent only if the role is already applied', () => {
    const unreadable = ['refused now sshd: no hostkeys available -- exiting.', 'unread'];
    expect(() => on(FREE, {}, unreadable)).toThrow(
      'the agent on a is too old to report who can log in: enroll a again',
    );
    expect(of(on([...FREE, 'ssh ours'], {}, unreadable), 'guardedFile')).toHaveLength(1);
  });
});

describe('the base role and former admins', () => {
  const locks = (all: readonly Declared[]) =>
    of(all, 'user').flatMap(({ key, params }) => (params.locked === undefined ? [] : [`${key} ${params.locked}`]));
  const record = (all: readonly Declared[]) => all.find(({ key }) => key === '/etc/rolecall-admins')?.params.content;

  test('locks removed admins except root, and records that', () => {
    const all = on([...FREE, 'account admin ann', 'account admin bob', 'account admin root', 'account locked eve']);
    expect([locks(all), record(all)]).toEqual([['bob true', 'eve true'], 'locked bob\nlocked eve\n']);
  });

  test('unlocks accounts that return or are in keepUnlocked', () => {
    const all = on([...FREE, 'account locked ann', 'account locked ci', 'account admin app'], {
      keepUnlocked: ['ci', 'app'],
    });
    expect([locks(all), record(all)]).toEqual([['ann false', 'ci false'], undefined]);
  });

  test('records admins who are not in the sudoers file', () => {
    expect(record(on(FREE, { admins: [{ ...ann, sudo: 'none' }] }))).toBe('admin ann\n');
  });

  test('does not count on a removed admin to log in', () => {
    const logins = [...LOGINS, 'user bob no 1 /bin/bash bob'];
    expect(() => on([...FREE, 'account admin bob'], { admins: [] }, logins)).toThrow(/would lock everyone out of SSH/);
  });

  test('makes the last key of an admin exclusive', () => {
    const keys = [...ann.keys, 'ssh-ed25519 AAAAlaptop ann@laptop'];
    const declared = of(on(FREE, { admins: [{ ...ann, keys, exclusiveKeys: true }] }), 'authorizedKey');
    expect(declared.map(({ params }) => params.exclusive)).toEqual([undefined, { except: ann.keys }]);
  });
});
