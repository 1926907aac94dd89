import { ARTIFACT, tool } from './programs.ts';
import { DISK, rollback, type Subject } from './row.ts';

const tmpfs = (size: string): string =>
  `sdk.mount('/srv/scratch', { source: 'tmpfs', type: 'tmpfs', options: ['size=${size}'] })`;
const VOLUME = "sdk.mount('/srv/volume', { source: '/dev/late', type: 'ext4' })";

const MOUNT: Subject = {
  name: 'mount',
  packages: ['e2fsprogs', 'psmisc'],
  rows: [
    {
      advice: 'attach a missing device',
      site: "sdk.filesystem('/dev/late', { type: 'ext4' })",
      says: 'Attach it, or correct its path',
      follow: `ln -s ${DISK} /dev/late`,
      probe: `blkid -p -o value -s TYPE ${DISK}`,
      expected: 'ext4',
    },
    {
      advice: 'mount a volume again whose options differ',
      applied: VOLUME,
      provoke: 'mount -o remount,nobarrier /srv/volume',
      site: VOLUME,
      says: 'the kernel does not list the option nobarrier as declared',
      warnsIn: 'plan',
      follow: 'systemctl restart srv-volume.mount',
      probe: 'findmnt -no OPTIONS /srv/volume',
      expected: 'rw,relatime',
    },
    {
      advice: 'unmount a file system that cannot be remounted',
      applied: tmpfs('4m'),
      provoke: 'head -c 2M /dev/zero >/srv/scratch/data',
      site: tmpfs('1m'),
      says: 'unmount /srv/scratch and apply again',
      follow: 'umount /srv/scratch',
      probe: 'findmnt -no SIZE /srv/scratch',
      expected: '1M',
    },
    {
      advice: 'find the program that keeps a mount busy',
      provoke: 'systemd-run --unit=busy -p Type=exec env -C /srv/scratch sleep infinity',
      site: '',
      says: 'See what uses it with "fuser -vm /srv/scratch"',
      follow: 'fuser -vm /srv/scratch 2>&1 | grep sleep; systemctl stop busy',
      probe: 'mountpoint /srv/scratch || :',
      expected: '/srv/scratch is not a mountpoint',
    },
  ],
};

const FILE: Subject = {
  name: 'file',
  prepare: 'mkdir /srv/tidy; echo first >/srv/tidy/stray',
  rows: [
    {
      advice: 'remove the other hard links',
      provoke: 'echo orders >/srv/linked; ln /srv/linked /srv/second-name',
      site: "sdk.file('/srv/linked', { content: 'orders\\n', mode: 0o600 })",
      says: 'Remove the other links',
      follow: 'rm /srv/second-name',
      probe: 'stat -c %a /srv/linked; cat /srv/linked',
      expected: '600 orders',
    },
    {
      advice: "change an owner in another user's directory by hand",
      provoke: 'install -d -o nobody /srv/home; mkdir -p /srv/home/cache/old',
      site: "sdk.directory('/srv/home/cache', { owner: 'nobody', mode: 0o750 })",
      says: 'change its owner manually',
      follow: 'chown nobody /srv/home/cache',
      probe: "stat -c '%U %a' /srv/home/cache",
      expected: 'nobody 750',
    },
    {
      advice: 'convert a file to UTF-8',
      provoke: `echo '{"own": 1}' | iconv -t UTF-16 >/srv/app.json`,
      site: "sdk.file('/srv/app.json', { format: 'json', keys: { added: 2 } })",
      says: 'convert it: iconv -f UTF-16 -t UTF-8 /srv/app.json > NEW',
      follow: 'iconv -f UTF-16 -t UTF-8 /srv/app.json >/srv/new; mv /srv/new /srv/app.json',
      probe: 'tr -dc a-z0-9 </srv/app.json',
      expected: 'own1added2',
    },
    {
      advice: 'move away what has replaced a file that is no longer declared',
      applied: "sdk.file('/srv/motd', { content: 'old' })",
      provoke: 'rm /srv/motd; mkdir /srv/motd',
      site: '',
      says: 'Move it away',
      follow: 'mv /srv/motd /srv/moved',
      probe: 'find /srv -name motd',
      expected: '',
    },
    {
      advice: 'move away a file that a rollback would overwrite',
      site: "sdk.exclusive('/srv/tidy')",
      command: rollback,
      provoke: 'echo second >/srv/tidy/stray',
      says: 'Move it away, and roll back again',
      follow: 'mv /srv/tidy/stray /srv',
      probe: 'cat /srv/tidy/stray /srv/stray',
      expected: 'first second',
    },
  ],
};

const CHANGED_ARTIFACT: Subject = {
  ...ARTIFACT,
  rows: [
    {
      advice: 'move away a version with another checksum',
      provoke: 'mkdir -p /opt/tool/1; echo other >/opt/tool/1/tool',
      site: tool(''),
      says: 'Move it away, or list that checksum',
      follow: 'mv /opt/tool/1 /opt/tool/other',
      probe: 'cat /opt/tool/current/tool /opt/tool/other/tool',
      expected: 'tool other',
    },
    {
      advice: 'move away a version whose owner has changed',
      provoke: 'chown nobody /opt/tool/1/tool',
      site: tool(''),
      says: 'to unpack it again, move /opt/tool/1 away',
      warnsIn: 'plan',
      follow: 'mv /opt/tool/1 /srv/changed',
      probe: 'stat -c %U /opt/tool/current/tool',
      expected: 'root',
    },
  ],
};

export const STORAGE: readonly Subject[] = [MOUNT, FILE, CHANGED_ARTIFACT];
