import { type KindsHost, resource } from './kinds-host.ts';

/**
 * Defines the tests for the quirks of long-used hosts: huge files, legacy encodings, manually added files and user
 * names with dots.
 */
export function usedHostClaims(getHost: () => KindsHost): void {
  test('adds an entry to a 200,000-line /etc/hosts with Latin-1 text, and changes no other byte', async () => {
    await getHost().sh('cp /etc/hosts /root/hosts; printf "10.9.0.1 printer # K\\374che\\n" >>/etc/hosts');
    await getHost().sh('seq -f "0.0.0.0 ads%.0f.tracker.example.com" 200000 >>/etc/hosts; cp /etc/hosts /root/long');
    const entry = resource('hostsEntry', { name: 'db-2', address: '10.0.0.6' });
    expect(await getHost().settles([entry], "sed -i '$s/10.0.0.6/10.0.0.7/' /etc/hosts")).toEqual([
      'hostsEntry:db-2 addresses: ["10.0.0.7"] → ["10.0.0.6"]',
    ]);
    expect(await getHost().sh('diff -a /root/long /etc/hosts | tail -n +2')).toBe('> 10.0.0.6\tdb-2');
    expect(await getHost().remove(entry)).toEqual({ 'hostsEntry:db-2': 'gone' });
    expect(await getHost().sh('cmp /root/long /etc/hosts; mv /root/hosts /etc/hosts')).toBe('');
  });

  test('adds sudo rules next to a file whose mode only visudo objects to', async () => {
    const byhand = '/etc/sudoers.d/byhand';
    await getHost().sh(`echo "daemon ALL=(ALL) NOPASSWD: /bin/ls" >${byhand}; chmod 644 ${byhand}`);
    const rules = resource('sudoers', { name: 'deploy', content: 'backup ALL=(root) NOPASSWD: /bin/true\n' });
    expect((await getHost().apply(rules)).outcome).toBe('changed');
    await getHost().isSettled([rules]);
    expect(await getHost().sh('su backup -s /bin/sh -c "sudo -n /bin/true && echo may"')).toBe('may');
    const invalid = resource('sudoers', { name: 'odd', content: 'backup ALL=(root) NOPASSWD /bin/true\n' });
    expect((await getHost().apply(invalid)).outcome).toBe('failed');
    await getHost().remove(rules);
    await getHost().sh(`rm ${byhand}`);
  });

  test("adds a .pub file's key verbatim for a user name with a dot and capitals", async () => {
    await getHost().sh('ssh-keygen -q -t ed25519 -N "" -C "me at home" -f /root/key');
    const person = resource('user', { name: 'John.Doe', shell: '/bin/sh' });
    const key = resource('authorizedKey', { user: 'John.Doe', key: `${await getHost().sh('cat /root/key.pub')}\n` });
    expect((await getHost().apply(person, key)).outcome).toBe('changed');
    await getHost().isSettled([person, key]);
    expect(await getHost().sh('cmp /root/key.pub ~John.Doe/.ssh/authorized_keys; id -un John.Doe')).toBe('John.Doe');
  });

  test('rotates logs in a group-writable /var/log if the global config has a su directive', async () => {
    await getHost().sh(
      'cp /etc/logrotate.conf /root/; sed -i "/^su /d" /etc/logrotate.conf; chgrp adm /var/log; chmod 775 /var/log; echo line >/var/log/own.log',
    );
    const rules = resource('logRotate', { name: 'own', paths: ['/var/log/own.log'] });
    expect((await getHost().apply(rules)).fault).toMatchObject({ code: 'invalid_content' });
    await getHost().sh('sed -i "1i su root adm" /etc/logrotate.conf');
    expect((await getHost().apply(rules)).outcome).toBe('changed');
    await getHost().isSettled([rules]);
    expect(await getHost().sh('logrotate -f /etc/logrotate.conf 2>/dev/null; ls /var/log/own.log.1')).toBe(
      '/var/log/own.log.1',
    );
    await getHost().remove(rules);
    await getHost().sh('mv /root/logrotate.conf /etc/; chgrp root /var/log; chmod 755 /var/log');
  });

  test('refuses a directory of zones as a time zone', async () => {
    const before = await getHost().sh('readlink /etc/localtime');
    const { fault } = await getHost().apply(resource('timezone', { zone: 'America' }));
    expect(fault?.message).toBe('invalid time zone America: it is a directory of time zones.');
    expect(await getHost().sh('readlink /etc/localtime')).toBe(before);
  });
}
