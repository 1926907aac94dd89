import { accessTo } from './access.ts';
import { readLogins } from './logins.ts';
import type { Params } from './params.ts';
import { sshdConf } from './ssh.ts';

/** Output of `logins.sh` for OpenSSH 9.2, reduced to the settings that vary between hosts. */
const SSHD = ['pubkeyauthentication yes', 'authenticationmethods any', 'trustedusercakeys none'];
const KEYS = 'authorizedkeysfile .ssh/authorized_keys .ssh/authorized_keys2';
interface AccessScenario {
  readonly own?: readonly string[];
  readonly now?: readonly string[];
  readonly after?: readonly string[];
  readonly more?: readonly string[];
}
const logins = ({ own = ['listenaddress 0.0.0.0:22', KEYS], now = [], after = [], more = [] }: AccessScenario) => {
  const before = ['permitrootlogin yes', 'passwordauthentication yes', 'maxauthtries 6', ...now];
  const later = ['permitrootlogin without-password', 'passwordauthentication no', 'maxauthtries 4', ...after];
  const said = (when: string, lines: readonly string[]) => lines.map((line) => `${when} ${line}`);
  const lines = [...said('now', [...SSHD, ...own, ...before]), ...said('after', [...SSHD, ...own, ...later]), ...more];
  const found = readLogins(`${lines.join('\n')}\n`);
  if (found === undefined) throw new Error('nothing was read');
  return found;
};
const SSH: Params['ssh'] = {
  ...{ passwords: false, root: 'key', forwarding: false },
  ...{ maxAuthTries: 4, loginGrace: 30_000, aliveEvery: 300_000 },
};
const ann: Params['admins'][number] = {
  name: 'ann',
  keys: ['ssh-ed25519 AAAA ann@desk'],
  sudo: 'none',
  exclusiveKeys: false,
};
const access = (output: AccessScenario, admins: Params['admins'] = [ann], ssh = SSH) =>
  accessTo('a', logins(output), { admins, ssh });
const BOB = 'user bob yes 0 /bin/bash bob';
const EVE = 'user eve no 1 /bin/bash eve staff';

describe('SSH access', () => {
  test('takes the ports from sshd, or from its systemd socket', () => {
    const own = [
      'port 22',
      'listenaddress [::]:2222',
      'listenaddress 0.0.0.0:2222',
      'listenaddress 10.0.0.5:2200',
      KEYS,
    ];
    expect(access({ own }).listens).toEqual([
      { port: 2222 },
      { port: 2222, host: '::1' },
      { port: 2200, host: '10.0.0.5' },
    ]);
    expect(access({ own, more: ['socket 22', 'socket [::]:24'] }).listens).toEqual([
      { port: 22 },
      { port: 24, host: '::1' },
    ]);
    expect(() => access({ own, more: ['fixed [::]:2222'] }, [ann], { ...SSH, port: 22 })).toThrow(
      '"ListenAddress [::]:2222", which overrides',
    );
  });

  test('without PAM, opens an admin who has no password, and does not count on one who is locked', () => {
    const own = ['usepam no', 'listenaddress 0.0.0.0:22', KEYS];
    expect(access({ own }).toOpen).toEqual(['ann']);
    expect(access({ own, more: ['user ann unset 1 /bin/bash ann'] }).toOpen).toEqual(['ann']);
    expect(() => access({ own, more: ['user ann locked 1 /bin/bash ann'] })).toThrow('ann is locked');
  });

  test('moves sshd to another port, and keeps it there', () => {
    const own = ['port 22', 'listenaddress 0.0.0.0:22', KEYS];
    const more = ['port-in /etc/ssh/sshd_config', 'socket 0.0.0.0:22', 'socket [::]:22'];
    expect(access({ own, more }, [ann], { ...SSH, port: 22 }).moved).toBeUndefined();
    expect(access({ own, more }, [ann], { ...SSH, port: 24 })).toMatchObject({
      listens: [{ port: 24 }, { port: 24, host: '::1' }],
      moved: { port: 24, files: ['/etc/ssh/sshd_config'], sockets: ['0.0.0.0:24', '[::]:24'], closes: [22] },
    });
    expect(access({ own, more: ['own-port 24'] }).moved).toMatchObject({ port: 24 });
  });

  test('warns about accounts that other sshd files exempt from a restriction', () => {
    const scenario = { after: ['allowusers bob'], more: [BOB, 'after passwordauthentication yes'] };
    expect(access(scenario, [ann], { ...SSH, users: ['ann'] }).says).toEqual([
      expect.stringContaining('ssh.users is not in effect for bob'),
      expect.stringContaining('ssh.passwords is not in effect for bob'),
    ]);
  });

  test('names who loses access and who keeps it', () => {
    expect(access({ more: [BOB, EVE] }).says).toEqual([
      'bob will lose SSH access: bob uses a password and has no SSH key. After this change, ann and eve can log in [code: ssh_access_lost]',
    ]);
    expect(access({ more: [EVE] }).says).toEqual([]);
    expect(access({ now: ['passwordauthentication no'], more: [EVE] }).says).toEqual([]);
  });

  test('keeps password login for users without a key, unless the site disables passwords', () => {
    const { passwords: _, root: __, ...withDefaults } = SSH;
    const root = 'user root yes 0 /bin/bash root';
    const said = (names: string) =>
      `password login stays enabled for ${names}, who cannot log in any other way [code: ssh_passwords_kept]`;
    const kept = access({ more: [BOB, EVE, root] }, [], withDefaults);
    expect([kept.byPassword, kept.says]).toEqual([['bob', 'root'], [said('bob and root')]]);
    expect(sshdConf(withDefaults, kept)).toMatch(
      /\nPasswordAuthentication no\n(.|\n)*\nMatch User bob\n {2}PasswordAuthentication yes\n {2}Kbd.*\nMatch User root\n(.*\n){2} {2}PermitRootLogin yes\n$/,
    );
    expect(access({ more: [BOB, root] }, [ann], { ...withDefaults, root: 'key' }).byPassword).toEqual(['bob']);
    // Users who could not log in before must not gain access.
    expect(access({ now: ['passwordauthentication no'], more: [EVE] }, [ann], withDefaults).byPassword).toEqual([]);
    expect(
      access({ now: ['denyusers bob'], after: ['denyusers bob'], more: [BOB] }, [ann], withDefaults).byPassword,
    ).toEqual([]);
  });

  test('accounts for directory users, and for users who need both a key and a password', () => {
    const { passwords: _, ...withDefaults } = SSH;
    const sss = 'user * yes 0 /bin/sh sss';
    const lists = { now: ['allowgroups desk'], after: ['allowgroups desk'] };
    expect(
      access({ more: [BOB, 'user root yes 0 /bin/bash root', sss] }, [ann], { ...withDefaults, root: undefined }),
    ).toMatchObject({
      byPassword: ['*', 'root'],
    });
    const kept = access({ ...lists, more: [sss] }, [ann], withDefaults);
    expect([kept.byPassword, kept.says[0]]).toEqual([
      ['*'],
      expect.stringContaining('stays enabled for members of sss'),
    ]);
    expect(access({ more: [sss] }).says).toEqual([
      'members of sss will lose SSH access: members of sss log in with a password. After this change, ann can log in [code: ssh_access_lost]',
    ]);
    const both = ['now', 'after'].map((when) => `${when} authenticationmethods publickey,password`);
    const eve = ['user eve yes 1 /bin/bash eve', 'now pubkeyauthentication yes', 'now passwordauthentication yes'];
    const methods = [...eve, 'after pubkeyauthentication yes', 'after passwordauthentication no', ...both];
    expect(access({ more: methods }, [ann], withDefaults).byPassword).toEqual(['eve']);
  });

  test('refuses to lock everyone out, with the reason and the fix', () => {
    expect(() => access({ more: [BOB] }, [])).toThrow(
      'this change would lock everyone out of SSH on a (currently bob can log in): bob uses a password and has no SSH key. Add an admin with a key',
    );
    expect(() => access({ more: [] }, [])).toThrow('no account has an SSH key');
    expect(() => access({ now: ['denyusers ann'], after: ['denyusers ann'] })).toThrow(
      "ann is blocked by sshd's DenyUsers",
    );
    const elsewhere = ['listenaddress 0.0.0.0:22', 'authorizedkeysfile /etc/ssh/keys/%u'];
    expect(() => access({ own: elsewhere })).toThrow('would lock everyone out of SSH');
    expect(() => access({ more: ['user ann no 0 /usr/sbin/nologin ann'] })).toThrow(
      'ann has the shell /usr/sbin/nologin',
    );
  });

  test('allows for keys from AuthorizedKeysCommand, as on EC2', () => {
    const own = ['listenaddress 0.0.0.0:22', KEYS, 'authorizedkeyscommand /usr/share/ec2-instance-connect/keys'];
    expect(access({ own }, []).says).toEqual([]);
  });

  test("adds an admin to the host's allow lists without removing anyone", () => {
    const lists = ['allowusers bob', 'allowusers eve@10.0.0.*', 'allowgroups staff'];
    const found = access({ now: lists, after: lists, more: [EVE] });
    expect([found.allowUsers, found.allowGroups, found.says]).toEqual([['ann'], ['ann'], []]);
    expect(access({ now: lists, after: lists, more: [EVE] }, [ann], { ...SSH, users: ['ann'] }).allowUsers).toEqual([]);
  });

  test("uses sshd's per-account settings", () => {
    const still = ['now passwordauthentication yes', 'after passwordauthentication yes'];
    expect(access({ more: [BOB, ...still] }).says).toEqual([
      expect.stringContaining('ssh.passwords is not in effect for bob'),
    ]);
    const both = ['after pubkeyauthentication yes', 'after authenticationmethods publickey,password'];
    expect(access({ more: [EVE, ...both] }).says).toEqual([
      "eve will lose SSH access: sshd accepts none of eve's keys. After this change, ann can log in [code: ssh_access_lost]",
    ]);
  });

  test('warns that port forwarding will be disabled, unless the site sets it explicitly', () => {
    const { forwarding: _, ...withDefaults } = SSH;
    const now = ['allowtcpforwarding yes'];
    expect(access({ now, after: ['allowtcpforwarding no'] }, [ann], withDefaults).says).toEqual([
      expect.stringMatching(/^SSH port forwarding will be disabled/),
    ]);
    expect(access({ now, after: ['allowtcpforwarding no'] }).says).toEqual([]);
    expect(
      access({ now: ['allowtcpforwarding no'], after: ['allowtcpforwarding no'] }, [ann], withDefaults).says,
    ).toEqual([]);
  });

  test("fails if sshd would ignore the role's file or rejects its configuration", () => {
    expect(() => access({ after: [], own: [KEYS, 'listenaddress 0.0.0.0:22', 'maxauthtries 6'] })).toThrow(
      'add "Include /etc/ssh/sshd_config.d/*.conf" at the top of /etc/ssh/sshd_config',
    );
    expect(() => access({ more: ['refused now /etc/ssh/sshd_config line 3: Bad configuration option: Prot'] })).toThrow(
      'sshd on a rejects its configuration, so nothing was changed: /etc/ssh/sshd_config line 3',
    );
  });
});
