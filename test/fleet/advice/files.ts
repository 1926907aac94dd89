import { DISK, type Subject } from './row.ts';

const bind = (path: string, source: string): string =>
  `sdk.mount('${path}', { source: '${source}', type: 'none', options: ['bind'] })`;

const MOUNT: Subject = {
  name: 'mount',
  prepare: 'cd /srv; mkdir first second full listed; echo second >second/name; install -d -o nobody theirs',
  rows: [
    {
      advice: 'move the contents of the mount point away and back',
      provoke: 'echo orders >/srv/full/data',
      site: bind('/srv/full', '/srv/first'),
      says: 'Move the contents away, apply again, and move them back',
      follow: 'mv /srv/full/data /root',
      probe: 'mv /root/data /srv/full; cat /srv/first/data',
      expected: 'orders',
    },
    {
      advice: 'unmount the previous source',
      site: bind('/srv/full', '/srv/second'),
      says: 'Unmount it and apply again',
      follow: 'umount /srv/full',
      probe: 'cat /srv/full/name /srv/first/data',
      expected: 'second orders',
    },
    {
      advice: 'remove the line from /etc/fstab',
      provoke: `echo 'tmpfs /srv/listed tmpfs defaults' >>/etc/fstab; systemctl daemon-reload
        mount /srv/listed; echo orders >/srv/listed/data`,
      site: "sdk.mount('/srv/listed', { source: 'tmpfs', type: 'tmpfs' })",
      says: 'Remove either that line or this resource',
      follow: 'sed -i /listed/d /etc/fstab',
      probe: 'cat /srv/listed/data; systemctl is-enabled srv-listed.mount',
      expected: 'orders enabled',
    },
    {
      advice: 'give the parent directory to root',
      site: bind('/srv/theirs/in', '/srv/second'),
      says: 'Make /srv/theirs owned by root and writable only by root',
      follow: 'chown root /srv/theirs',
      probe: 'cat /srv/theirs/in/name',
      expected: 'second',
    },
  ],
};

const FILESYSTEM: Subject = {
  name: 'filesystem',
  packages: ['e2fsprogs'],
  rows: [
    {
      advice: 'wipe a device that holds something else',
      provoke: `mkswap ${DISK}`,
      site: `sdk.filesystem('${DISK}', { type: 'ext4', label: 'old' })`,
      says: 'not ext4, so it was not changed',
      probe: `blkid -p -o value -s TYPE ${DISK}`,
      expected: 'ext4',
    },
    {
      advice: 'change the label on the host',
      site: `sdk.filesystem('${DISK}', { type: 'ext4', label: 'new', remove: 'always' })`,
      says: 'change it on the host',
      warnsIn: 'plan',
      follow: `e2label ${DISK} new`,
      probe: `blkid -p -o value -s LABEL ${DISK}`,
      expected: 'new',
    },
    {
      advice: 'wipe a file system that is no longer declared',
      site: '',
      says: 'is not removed, because it may hold data',
      probe: `wipefs ${DISK}`,
      expected: '',
    },
  ],
};

const FILE: Subject = {
  name: 'file',
  packages: ['e2fsprogs', 'logrotate'],
  rows: [
    {
      advice: 'move away a directory that is in the place of a file',
      provoke: 'mkdir /srv/motd; echo orders >/srv/motd/data',
      site: "sdk.file('/srv/motd', { content: 'new' })",
      says: 'Move it away',
      follow: 'mv /srv/motd /srv/motd.old',
      probe: 'cat /srv/motd.old/data /srv/motd',
      expected: 'orders new',
    },
    {
      advice: 'clear the immutable attribute',
      // /tmp is a tmpfs, so a host that is killed leaves no protected file on this machine's disk.
      provoke: 'touch "/tmp/my notes"; chattr +i "/tmp/my notes"',
      site: "sdk.file('/tmp/my notes', { content: 'new' })",
      says: 'is immutable',
      probe: 'cat "/tmp/my notes"',
      expected: 'new',
    },
    {
      advice: 'fix a file that cannot be parsed',
      provoke: `echo '{"own": 1' >/srv/app.json`,
      site: "sdk.file('/srv/app.json', { format: 'json', keys: { added: 2 } })",
      says: 'Fix the file by hand',
      follow: `echo '{"own": 1}' >/srv/app.json`,
      probe: 'tr -dc a-z0-9 </srv/app.json',
      expected: 'own1added2',
    },
    {
      advice: 'remove a dangling link',
      provoke: 'ln -s /srv/missing /srv/dangling',
      site: "sdk.directory('/srv/dangling')",
      says: 'Mount its volume, or remove the link',
      follow: 'rm /srv/dangling',
      probe: 'stat -c %F /srv/dangling',
      expected: 'directory',
    },
    {
      advice: 'give a link to root',
      provoke: 'mkdir /srv/real; ln -s real /srv/alias; chown -h nobody /srv/alias',
      site: "sdk.directory('/srv/alias', { mode: 0o750 })",
      says: 'a user other than root controls /srv/alias',
      probe: 'stat -c %a /srv/real',
      expected: '750',
    },
    {
      advice: "delete a tree in another user's directory by hand",
      provoke: 'install -d -o nobody /srv/home; mkdir -p /srv/home/cache/old',
      site: "sdk.absent('/srv/home/cache', { recursive: true })",
      says: 'you can do that by hand',
      follow: 'rm -r /srv/home/cache',
      probe: 'ls /srv/home',
      expected: '',
    },
    {
      advice: 'move a special file out of an exclusive directory',
      provoke: 'mkdir /srv/tidy; touch /srv/tidy/stray; mkfifo /srv/tidy/pipe',
      site: "sdk.exclusive('/srv/tidy')",
      says: 'move the files by hand',
      follow: 'mv /srv/tidy/pipe /srv',
      probe: 'ls /srv/tidy',
      expected: '',
    },
    {
      advice: 'remove a log from the other logrotate file',
      provoke: `printf '/var/log/a.log /var/log/b.log {\\n  missingok\\n}\\n' >/etc/logrotate.d/old`,
      site: "sdk.logRotate('mine', { paths: ['/var/log/b.log'] })",
      says: 'Remove the log from `paths` or from that file',
      follow: "sed -i 's| /var/log/b.log||' /etc/logrotate.d/old",
      probe: 'logrotate -d /etc/logrotate.conf 2>/dev/null; grep -l /b.log /etc/logrotate.d/*',
      expected: '/etc/logrotate.d/mine',
    },
  ],
};

export const FILES: readonly Subject[] = [MOUNT, FILESYSTEM, FILE];
