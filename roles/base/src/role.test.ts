import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { base } from './role.ts';

const call = evaluate(defineSite({ name: 'test', hosts: { a: {} }, use: () => void base.on(['a']) }));
const KEY = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'a'.repeat(43)} ann@desk`;
const ann = { name: 'ann', keys: [KEY] };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: { readonly content?: string; readonly [name: string]: unknown };
}
function resources(params: object): readonly Declared[] {
  const known = call({ call: 'params', use: 'base', params: params as never }) as Record<string, never>;
  const peers = [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }];
  const cluster = { use: 'base', params: known, peers, record: null, decided: {} };
  return call({ call: 'resources', ...cluster, host: 'a' }) as unknown as readonly Declared[];
}
const idsOf = (params: object) => resources(params).map(({ kind, key }) => `${kind}:${key}`);
const contentOf = (params: object, path: string) =>
  resources(params)
    .find(({ key }) => key === path)
    ?.params.content?.split('\n') ?? [];
const SSHD = '/etc/ssh/sshd_config.d/00-rolecall.conf';

describe('base role', () => {
  test('installs admin keys before disabling password login', () => {
    const ids = idsOf({ admins: [ann] });
    const at = (start: string) => ids.findIndex((id) => id.startsWith(start));
    expect(at('user:ann')).toBeLessThan(at('authorizedKey:ann/'));
    expect(at('authorizedKey:ann/')).toBeLessThan(at('sudoers:'));
    expect(at('sudoers:')).toBeLessThan(at(`guardedFile:${SSHD}`));
    expect(contentOf({ admins: [ann] }, SSHD)).toEqual(
      expect.arrayContaining([
        'PasswordAuthentication no',
        'PermitRootLogin prohibit-password',
        'AllowTcpForwarding no',
      ]),
    );
  });

  test('rejects parameters that would lock everyone out', () => {
    const lockoutMessage = 'nobody would be able to log in';
    expect(() => resources({ ssh: { root: 'no' } })).toThrow(lockoutMessage);
    expect(() => resources({ ssh: { users: ['bob'] }, admins: [ann] })).toThrow(lockoutMessage);
    expect(idsOf({ ssh: { root: 'no' }, admins: [ann] })).toContain(`guardedFile:${SSHD}`);
  });

  test('requires a key on the host if the site declares none', () => {
    const keyAssertion = 'assert:at least one account has an SSH key';
    expect(idsOf({})).toContain(keyAssertion);
    expect(idsOf({ admins: [ann] })).not.toContain(keyAssertion);
    expect(idsOf({ ssh: { passwords: true } })).not.toContain(keyAssertion);
  });

  test('validates the sshd configuration before installing and reloading it', () => {
    const found = resources({ admins: [ann] }).find(({ kind }) => kind === 'guardedFile');
    expect(found?.params.validate).toEqual(expect.arrayContaining(['{}']));
    const script = expect.stringContaining('sshd -t && exec systemctl try-reload-or-restart "$2"');
    expect(found?.params.apply).toEqual(['sh', '-c', script, 'sshd', 'apply', 'ssh']);
  });

  test("writes each admin's sudo rule", () => {
    const admins = [ann, { name: 'bob', sudo: 'with-password' }, { name: 'eve', sudo: 'none' }];
    expect(contentOf({ admins }, 'rolecall-admins')).toEqual([
      'ann ALL=(ALL:ALL) NOPASSWD: ALL',
      'bob ALL=(ALL:ALL) ALL',
      '',
    ]);
    expect(idsOf({ admins: [{ ...ann, sudo: 'none' }] }).filter((id) => id.startsWith('sudoers'))).toEqual([]);
  });

  test('installs only security updates and never reboots', () => {
    const conf = contentOf(
      { admins: [ann], upgrades: { except: ['redis-'] } },
      '/etc/apt/apt.conf.d/90rolecall-upgrades',
    );
    expect(conf).toContain('APT::Periodic::Unattended-Upgrade "1";');
    expect(conf.filter((line) => line.includes('origin=')).every((line) => /[Ss]ecurity/.test(line))).toBe(true);
    expect(conf.slice(conf.indexOf('Unattended-Upgrade::Package-Blacklist {')).slice(0, 3)).toEqual([
      'Unattended-Upgrade::Package-Blacklist {',
      '  "redis-";',
      '};',
    ]);
    expect(conf).toContain('Unattended-Upgrade::Automatic-Reboot "false";');
    expect(idsOf({ admins: [ann], upgrades: { automatic: 'none' } })).not.toContain('package:unattended-upgrades');
  });

  test('keeps the journal for three days by default and rotates it often enough', () => {
    const path = '/etc/systemd/journald.conf.d/60-rolecall.conf';
    expect(contentOf({ admins: [ann] }, path)).toEqual(
      expect.arrayContaining(['SystemMaxUse=1073741824', 'MaxRetentionSec=259200s', 'MaxFileSec=86400s']),
    );
    expect(contentOf({ admins: [ann], journal: { keep: '3h' } }, path)).toContain('MaxFileSec=3600s');
  });

  test('lets a site add, override and skip sysctl values', () => {
    const sysctl = { 'vm.max_map_count': 262_144, 'kernel.kptr_restrict': 2, 'kernel.dmesg_restrict': null };
    const found = resources({ admins: [ann], sysctl }).filter(({ kind }) => kind === 'sysctl');
    const values = new Map(found.map(({ key, params }) => [key, params.value]));
    expect([values.get('vm.max_map_count'), values.get('kernel.kptr_restrict')]).toEqual(['262144', '2']);
    expect(values.has('kernel.dmesg_restrict')).toBe(false);
    expect([...values.keys()].filter((name) => name.includes('forward'))).toEqual([]);
  });

  test('manages the firewall only if configured, with the SSH rule first', () => {
    expect(idsOf({ admins: [ann] }).filter((id) => id.startsWith('firewall'))).toEqual([]);
    const firewall = { sshFrom: ['192.168.0.0/16'], ingress: [{ ports: [443] }] };
    const found = resources({ admins: [ann], firewall }).find(({ kind }) => kind === 'firewall');
    expect(found?.params.ingress).toMatchObject([{ ports: [22], peers: ['192.168.0.0/16'] }, { ports: [443] }]);
  });

  test('passes publishedPorts to the firewall', () => {
    const declared = resources({ admins: [ann], firewall: { publishedPorts: 'filter' } });
    expect(declared.find(({ kind }) => kind === 'firewall')?.params.publishedPorts).toBe('filter');
  });

  test('applies the swap and locale parameters', () => {
    expect(idsOf({ admins: [ann] })).toContain('swap:all');
    const ids = idsOf({ admins: [ann], swap: 'keep', locale: 'de_DE.UTF-8' });
    expect([ids.includes('swap:all'), ids.includes('locale:de_DE.UTF-8')]).toEqual([false, true]);
  });
});
