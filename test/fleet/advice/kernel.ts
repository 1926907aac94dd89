import type { Row, Subject } from './row.ts';

const DISK = '/dev/vdb';
const OTHER_DISK = '/dev/vdc';
const SWAPS = 'swapon --noheadings --show=NAME,PRIO';
const onDisk = (priority: number): string => `sdk.swap('${DISK}', { priority: ${priority} })`;

/** Huge pages take all but 300 MiB at once, so most of the file is swapped out. */
const FILL_MEMORY = `sysctl vm.nr_hugepages=$(awk '/^MemAvailable/ { print int(($2 / 1024 - 300) / 2) }' /proc/meminfo)
  dd if=/dev/zero of=/dev/shm/filler bs=1M count=600`;

const NO_ROOM = {
  applied: onDisk(1),
  provoke: FILL_MEMORY,
  site: onDisk(2),
  says: 'Free some memory or add another swap',
} satisfies Partial<Row>;

const SWAP: Subject = {
  name: 'swap',
  rows: [
    {
      advice: 'delete a file that is not swap',
      provoke: 'echo notes >/swapfile',
      site: "sdk.swap('/swapfile', { sizeMiB: 16, priority: 1 })",
      says: 'delete the file or wipe the device yourself',
      follow: 'rm /swapfile',
      probe: SWAPS,
      expected: '/swapfile 1',
    },
    {
      advice: 'wipe a device',
      provoke: `mkfs.ext4 -q ${DISK}`,
      site: onDisk(1),
      says: 'delete the file or wipe the device yourself',
      follow: `wipefs --all ${DISK}`,
      probe: SWAPS,
      expected: '/dev/vdb 1',
    },
    {
      advice: 'free some memory',
      ...NO_ROOM,
      follow: 'rm /dev/shm/filler; sysctl vm.nr_hugepages=0',
      probe: SWAPS,
      expected: '/dev/vdb 2',
    },
    {
      advice: 'add another swap',
      ...NO_ROOM,
      follow: `mkswap ${OTHER_DISK}; swapon --priority 0 ${OTHER_DISK}`,
      probe: `${SWAPS} | sort; rm /dev/shm/filler; sysctl -q vm.nr_hugepages=0`,
      expected: '/dev/vdb 2 /dev/vdc 0',
    },
    {
      advice: 'unmask swap.target',
      provoke: 'systemctl mask swap.target',
      site: onDisk(2),
      says: 'because swap.target is masked',
      warnsIn: 'plan',
      follow: 'systemctl unmask swap.target',
      probe: 'systemctl show -P LoadState swap.target; systemctl show -P Wants swap.target',
      expected: 'loaded dev-vdb.swap',
    },
  ],
};

const BLACKLISTED = "sdk.kernelModule('dummy', { blacklist: true })";

const MODULE: Subject = {
  name: 'module',
  rows: [
    {
      advice: 'remove the line that blacklists a module',
      provoke: "echo 'blacklist dummy' >/etc/modprobe.d/old.conf",
      site: "sdk.kernelModule('dummy')",
      says: '/etc/modprobe.d/old.conf blacklists it',
      warnsIn: 'apply',
      follow: "sed -i '/^blacklist dummy$/d' /etc/modprobe.d/old.conf",
      probe: 'rmmod dummy; systemctl restart systemd-modules-load; cat /sys/module/dummy/initstate',
      expected: 'live',
    },
    {
      advice: 'blacklist a module on the kernel command line',
      provoke: "echo 'softdep dummy pre: veth' >/etc/modprobe.d/soft.conf",
      applied: BLACKLISTED,
      site: BLACKLISTED,
      says: 'add dummy to `module_blacklist` on the kernel command line',
      warnsIn: 'plan',
      // The lab has no boot loader, so a file stands in for the new command line.
      follow:
        'echo "$(cat /proc/cmdline) module_blacklist=dummy" >/run/cmdline; mount --bind /run/cmdline /proc/cmdline',
      probe: 'umount /proc/cmdline; grep -rh ^blacklist.dummy /etc/modprobe.d',
      expected: 'blacklist dummy',
    },
  ],
};

const SHOP = "sdk.selinuxFileContext('/srv/shop', { type: 'httpd_sys_content_t' })";

const LABELS: Subject = {
  name: 'labels',
  prepare: 'mkdir /srv/shop; touch /srv/shop/index.html',
  rows: [
    {
      advice: 'run restorecon',
      applied: SHOP,
      provoke: 'chcon -t etc_t /srv/shop/index.html',
      site: SHOP,
      says: '/srv/shop/index.html has another label',
      warnsIn: 'plan',
      probe: 'stat -c %C /srv/shop/index.html | cut -d: -f3',
      expected: 'httpd_sys_content_t',
    },
  ],
};

const BOOT_ID = '/proc/sys/kernel/random/boot_id';

const REBOOT: Subject = {
  name: 'reboot',
  rows: [
    {
      advice: 'stop a command that holds up a reboot',
      // The agent runs its commands in units with such names.
      provoke: `cat ${BOOT_ID} >/root/boot; systemd-run --unit=rolecall-step-slow sleep infinity`,
      site: "sdk.reboot('now', { when: 'once', quietWithinMs: 0 })",
      says: 'timed out waiting for rolecall-step-slow.service to finish',
      follow: 'systemctl stop rolecall-step-slow.service',
      probe: `sort -u /root/boot ${BOOT_ID} | wc -l`,
      expected: '2',
    },
  ],
};

export const KERNEL: readonly Subject[] = [SWAP, MODULE, LABELS, REBOOT];
