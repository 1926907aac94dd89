import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

const root = mkdtempSync(join(tmpdir(), 'rolecall-docker-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(name: string, content: string): void {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), content);
}

const bind = (source: string, isWritable = true) =>
  `{"Source":"${source}","Destination":"/data","RW":${isWritable},"Name":""}`;

const unguarded = (...dataPaths: string[]) =>
  execFileSync('bash', [join(import.meta.dirname, 'unguarded-mounts.sh'), join(root, 'record'), ...dataPaths], {
    encoding: 'utf8',
    env: { ...process.env, LIBMOUNT_FSTAB: join(root, 'fstab') },
  });

test('lists the volumes that containers write to, until `dataPaths` covers them', () => {
  const disks = ['/', '/mnt/uploads', '/mnt/named', '/mnt/manuals', '/opt/app/media'];
  write('fstab', disks.map((disk) => `/dev/sample ${disk} ext4 nofail\n`).join(''));
  write('record', `member id 1\n${root}/volumes\n${root}\n`);
  write('containers/a/config.v2.json', `${[bind('/mnt/uploads/a'), bind('/opt/app'), bind('/mnt/manuals', false)]}`);
  write('volumes/named/opts.json', '{"MountType":"none","MountOpts":"bind","MountDevice":"/mnt/named"}');

  expect(unguarded()).toBe('/mnt/named\n/mnt/uploads\n/opt/app/media\n');
  expect(unguarded('/mnt/named', '/mnt/uploads/a', '/opt/app')).toBe('');
});
