import { X509Certificate } from 'node:crypto';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import type { NetworkInterfaceInfo } from 'node:os';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gatherDetails } from './details.ts';
import { gatherFacts } from './gather.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'completeness-'));
  cpSync(new URL('./fixtures/debian-12', import.meta.url).pathname, root, { recursive: true, verbatimSymlinks: true });
  write('etc/passwd', 'ann:x:1000:1000::/home/ann:/bin/sh\nbob:x:1001:27::/home/bob:/bin/sh\n');
  write('etc/group', 'sudo:x:27:\nuploaders:x:50:ann\n');
});
afterEach(() => rmSync(root, { recursive: true }));

function prepare(path: string): string {
  mkdirSync(dirname(join(root, path)), { recursive: true, mode: 0o755 });
  return join(root, path);
}
const write = (path: string, content: string | Buffer) => writeFileSync(prepare(path), content, { mode: 0o644 });
const link = (path: string, target: string) => symlinkSync(target, prepare(path));
const details = () => gatherDetails({ root, ask: async () => ({ is: 'value', value: { exitCode: 0, stdout: '' } }) });
const unknown = (reason: string) => ({ unknown: expect.stringContaining(reason) });

describe('SSH keys', () => {
  const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ7nGdyJTxIYfBPLbqQBqgG+hCQwHTbCzyyCjvhiYzLk';
  async function keysWith(config: string): Promise<unknown> {
    write('etc/ssh/sshd_config', config);
    for (const user of ['ann', 'bob']) {
      write(`home/${user}/.ssh/authorized_keys`, `${KEY} home\n`);
      write(`etc/ssh/keys/${user}`, `${KEY} central\n`);
    }
    const users = (await details()).users as { keys: { comment?: string; unknown?: string }[] }[];
    return users.map(({ keys }) => keys.map((key) => key.comment ?? key.unknown).join('+'));
  }
  const CENTRAL = '\n  AuthorizedKeysFile /etc/ssh/keys/%u # managed\n';

  test.each([
    ['Match Group uploaders', ['central', 'home']],
    ['Match Group sudo', ['home', 'central']],
    ['match user *,!ann', ['home', 'central']],
    ['Match User=ann Address 10.0.0.0/8', ['central+home', 'home']],
    ['Match User ann\nMatch All', ['central', 'central']],
  ])('are found under %j', async (match, expected) => {
    expect(await keysWith(`${match}${CENTRAL}`)).toEqual(expected);
  });

  test('a Match block ends at the end of the included file', async () => {
    write('etc/ssh/more/10.cfg', 'Match User bob\nAuthorizedKeysFile none\n');
    expect(await keysWith(`Include more/*.cfg${CENTRAL}`)).toEqual(['central', '']);
  });

  test('are incomplete if sshd also uses AuthorizedKeysCommand', async () => {
    expect(await keysWith('Match User bob\nAuthorizedKeysCommand /usr/bin/keys')).toEqual([
      'home',
      'home+not collected: keys that sshd accepts through AuthorizedKeysCommand',
    ]);
  });

  test.each([
    ['proc/7/cmdline', 'sshd: /usr/sbin/sshd -D -f /srv/config [listener] 0 of 10-100 startups', true],
    ['proc/7/cmdline', '/usr/sbin/sshd\0-o\0AuthorizedKeysFile=/keys\0', true],
    ['etc/default/ssh', 'SSHD_OPTS="-oTrustedUserCAKeys=/ca"', true],
    ['lib/systemd/system/ssh.service.d/ec2.conf', 'ExecStart=/usr/sbin/sshd -o "AuthorizedKeysCommand /a"', true],
    ['proc/7/cmdline', '/usr/sbin/sshd\0-D\0-oCiphers=aes256-ctr\0', false],
    ['etc/default/ssh', '# SSHD_OPTS="-f /old"\nSSHD_OPTS=', false],
  ])('if %s has %j, they are incomplete: %s', async (path, text, isIncomplete) => {
    write('run/sshd.pid', '7\n');
    write(path, text);
    const keys = isIncomplete ? 'home+not collected: keys that sshd accepts through its command line' : 'home';
    expect(await keysWith('')).toEqual([keys, keys]);
  });

  test('cannot hide behind a control character in the comment', async () => {
    write('home/ann/.ssh/authorized_keys', `${KEY} a\rb\n`);
    expect((await details()).users).toMatchObject([{ keys: [{ comment: 'a\rb' }] }, {}]);
  });
});

test('users and groups are incomplete with a directory service', async () => {
  write('etc/nsswitch.conf', 'passwd: files [NOTFOUND=continue] ldap\ngroup: files systemd sss\n');
  const { users, groups } = await details();
  expect(users).toContainEqual(unknown('passwd entries from ldap'));
  expect(groups).toHaveLength(2);
});

test('a large group keeps all its members', async () => {
  const members = Array.from({ length: 300 }, (_, i) => `user-${i}`);
  write('etc/group', `staff:x:50:${members.join(',')}\n`);
  expect((await details()).groups).toEqual([{ name: 'staff', gid: 50, members }]);
});

test('a file that cannot be read makes its fact unknown, and is listed in gaps', async () => {
  mkdirSync(join(root, 'etc/shadow'));
  const { users, gaps } = await details();
  expect(users).toEqual(unknown('EISDIR'));
  expect(gaps).toContainEqual({ fact: 'users', reason: expect.stringContaining('EISDIR') });
});

test('containers are incomplete if containerd runs any outside Docker', async () => {
  write('run/containerd/io.containerd.runtime.v2.task/moby/1/init.pid', '7');
  expect((await details()).containers).toEqual([]);
  write('run/containerd/io.containerd.runtime.v2.task/k8s.io/1/init.pid', '8');
  expect((await details()).containers).toEqual([unknown('containers managed by containerd')]);
});

test('certificates are found in subdirectories, behind links and in DER, and other cases are reported', async () => {
  const pem = readFileSync(new URL('./fixtures/site.crt', import.meta.url));
  write('etc/nginx/ssl/shop/fullchain.pem', pem);
  write('etc/nginx/ssl/shop/windows.cer', new X509Certificate(pem).raw);
  write('etc/nginx/ssl/store.p12', '');
  write('opt/elsewhere', pem);
  link('etc/nginx/ssl/linked.crt', '../../../opt/elsewhere');
  link('etc/nginx/ssl/loop', '..');
  write('usr/share/ca-certificates/mozilla/root.crt', pem);
  link('etc/ssl/certs/root.pem', '../../../usr/share/ca-certificates/mozilla/root.crt');
  write('srv/a-1-tls/deep/app.crt', pem);
  write('etc/rolecall/certificate-places', '\uFEFF/srv/*-*-tls\r\nsrv/relative\r\n');
  expect((await details()).certificates).toMatchObject([
    { path: '/etc/nginx/ssl/linked.crt' },
    { path: '/etc/nginx/ssl/shop/fullchain.pem' },
    { path: '/etc/nginx/ssl/shop/windows.cer', subject: 'CN=site.example' },
    unknown('the key store /etc/nginx/ssl/store.p12'),
    { path: '/srv/a-1-tls/deep/app.crt' },
    unknown('"srv/relative" is not an absolute path'),
  ]);
});

test('a virtio disk has its serial number and stable name, and is in the hardware inventory', async () => {
  write('sys/block/vda/size', '2048\n');
  write('sys/block/vda/serial', 'vol-17');
  link('dev/disk/by-id/virtio-vol-17', '../../vda');
  link('dev/disk/by-id/virtio-vol-17-part1', '../../vda1');
  write('sys/block/sda/dev', '8:0\n');
  write('run/udev/data/b8:0', 'E:ID_SERIAL_SHORT=S6KL\n');
  const texts = { manufacturer: '', model: '', serial: '', chassis: '', bios: '' };
  const diskLayout = [{ device: '/dev/sda', type: 'SSD', name: 'known', size: 1 }];
  const facts = await gatherFacts({ root, hardware: { ...texts, memoryModules: [], diskLayout, graphics: [] } });
  expect(facts).toMatchObject({
    disks: [{ serial: 'S6KL' }, { serial: null }, { serial: 'vol-17', ids: ['/dev/disk/by-id/virtio-vol-17'] }],
    hardware: { diskLayout: [{ name: 'known' }, { device: '/dev/sdb' }, { device: '/dev/vda', size: 1024 * 1024 }] },
  });
});

test('an interface has the addresses of its aliases', async () => {
  const entry = (cidr: string) => [{ address: cidr.split('/')[0], cidr, family: 'IPv4' } as NetworkInterfaceInfo];
  const { net } = await gatherFacts({
    root,
    interfaces: { eno1: entry('192.0.2.7/24'), 'eno1:1': entry('192.0.2.8/24') },
  });
  expect(net).toMatchObject({ interfaces: [{ name: 'eno1', addresses: ['192.0.2.7/24', '192.0.2.8/24'] }, {}, {}] });
});

describe('local facts', () => {
  const DIRECTORY = 'etc/rolecall/facts.d';
  const JSON_TEXT = '{ "place": { "rack": "12" } }';

  test.each<[string, string | Buffer]>([
    ['a.fact', '[place]\nrack: 12\n'],
    ['a.fact', '[place] ; where it is\rrack = 12  # checked\r'],
    ['a.yaml', 'place:\n  <<: &usual { rack: "12" }\n'],
    ['a.json', `\uFEFF${JSON_TEXT}\r\n`],
    ['a.json', Buffer.from(`\uFEFF${JSON_TEXT}`, 'utf16le')],
  ])('%s is read from %j', async (name, content) => {
    write(`${DIRECTORY}/${name}`, content);
    expect((await details()).local).toEqual({ a: JSON.parse(JSON_TEXT) });
  });

  test('YAML may use anchors, and INI values may span lines or begin with #', async () => {
    write(`${DIRECTORY}/a.yaml`, 'usual: &usual 12\nrack: *usual\n');
    write(`${DIRECTORY}/b.fact`, '[ui]\ncolour = #fff\nmotd = one\n  two\n');
    expect((await details()).local).toEqual({
      a: { usual: 12, rack: 12 },
      b: { ui: { colour: '#fff', motd: 'one\ntwo' } },
    });
  });

  test('backup copies are ignored, but two real files with one name are reported', async () => {
    for (const name of ['a.json', 'a.json.bak', 'a.json~', 'a.json.dpkg-old', 'b.json', 'b.yaml'])
      write(`${DIRECTORY}/${name}`, '1');
    expect((await details()).local).toEqual({ a: 1, b: unknown('several files') });
  });

  test('Latin-1 and a broken JSON list are unknown', async () => {
    write(`${DIRECTORY}/a.fact`, Buffer.from('owner=Café\n', 'latin1'));
    write(`${DIRECTORY}/b.json`, '["x",]');
    expect((await details()).local).toEqual({ a: unknown('iconv -f ISO-8859-1'), b: unknown('is not valid JSON') });
  });

  test('a link is followed only through directories that belong to root alone', async () => {
    write('srv/facts/place.json', JSON_TEXT);
    link(`${DIRECTORY}/a.json`, '/srv/facts/place.json');
    expect((await details()).local).toEqual({ a: JSON.parse(JSON_TEXT) });
    chmodSync(join(root, 'srv'), 0o777);
    expect((await details()).local).toEqual({ a: unknown('/srv is writable by users other than root') });
  });
});
