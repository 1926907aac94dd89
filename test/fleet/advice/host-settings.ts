import { offerPackages, REPOSITORY } from '../kinds/tiny-packages.ts';
import { rollback, type Subject } from './row.ts';
import { KEY, statusOf } from './system.ts';

const PACKAGE: Subject = {
  name: 'package',
  prepare: (host) =>
    offerPackages(host, [
      ...['core', 'loose'].map((name) => ({ name, version: '1' })),
      { name: 'addon', version: '1', fields: { Depends: 'core' } },
      { name: 'curious', version: '1', scripts: { preinst: 'test -e /etc/answer || read answer </dev/tty' } },
    ]),
  rows: [
    {
      advice: 'remove the packages that depend on one that is rolled back',
      site: "sdk.pkg('core')",
      command: rollback,
      provoke: `dpkg -i ${REPOSITORY}/addon_1_all.deb`,
      says: 'remove them on the host, then roll back again',
      follow: 'dpkg --remove addon',
      probe: 'dpkg -l core 2>&1 | grep -c ^ii || :',
      expected: '0',
    },
    {
      advice: 'configure an unpacked package',
      provoke: `dpkg --unpack ${REPOSITORY}/loose_1_all.deb`,
      site: "sdk.pkg('core')",
      says: 'run `dpkg --configure -a` on the host',
      warnsIn: 'plan',
      follow: 'dpkg --configure -a',
      probe: statusOf('loose'),
      expected: 'installed 1',
    },
    {
      advice: "answer a package's prompt in advance",
      site: "sdk.pkg('curious')",
      says: 'Provide the answer in advance',
      follow: 'touch /etc/answer',
      probe: statusOf('curious'),
      expected: 'installed 1',
    },
  ],
};

const UNITS = '/etc/systemd/system';
const TIMER = "sdk.timer('report', { argv: ['true'], calendar: 'daily' })";

const UNIT: Subject = {
  name: 'unit',
  rows: [
    {
      advice: 'disable the socket that starts a service',
      provoke: `printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >${UNITS}/lazy.service
        printf '[Socket]\\nListenStream=/run/lazy\\n[Install]\\nWantedBy=sockets.target\\n' >${UNITS}/lazy.socket
        systemctl enable --now lazy.socket`,
      site: "sdk.service('lazy', { enabled: false })",
      says: 'disable that unit',
      warnsIn: 'plan',
      follow: 'systemctl disable lazy.socket',
      probe: 'systemctl is-enabled lazy.socket || :',
      expected: 'disabled',
    },
    {
      advice: "remove a drop-in that overrides a timer's schedule",
      applied: TIMER,
      provoke: `mkdir ${UNITS}/report.timer.d; printf '[Timer]\\nOnCalendar=\\nOnCalendar=yearly\\n' >${UNITS}/report.timer.d/old.conf
        systemctl daemon-reload`,
      site: TIMER,
      says: 'the job may not run as declared',
      warnsIn: 'plan',
      follow: `rm ${UNITS}/report.timer.d/old.conf`,
      probe: "systemctl show -p TimersCalendar report.timer | grep -o 'OnCalendar=[^ ]*'",
      expected: 'OnCalendar=*-*-*',
    },
  ],
};

const OTHER_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFhbMcAy89SpkhKn0ggpFG8BfrukFFwKf/j/I3Q605Sy bob';
const onlyKey = (exclusive: object): string =>
  `sdk.authorizedKey('ann', { key: '${KEY}', exclusive: ${JSON.stringify(exclusive)} })`;

const SESSION: Subject = {
  name: 'session',
  packages: ['openssh-server'],
  prepare: 'useradd -m ann; mkdir -p /run/sshd',
  rows: [
    {
      advice: 'allow the keys in another file that sshd reads',
      provoke: `echo 'AuthorizedKeysFile .ssh/authorized_keys /etc/ssh/shared' >/etc/ssh/sshd_config.d/shared.conf
        echo '${OTHER_KEY}' >/etc/ssh/shared`,
      site: onlyKey({}),
      says: 'list them in `exclusive.except`',
      follow: ':',
      corrected: onlyKey({ except: [OTHER_KEY] }),
      probe: 'cat /home/ann/.ssh/authorized_keys /etc/ssh/shared',
      expected: `${KEY} ${OTHER_KEY}`,
    },
    {
      advice: 'remove the lines that override a limit',
      provoke: "echo 'ann soft nofile 500' >/etc/security/limits.d/old.conf",
      site: "sdk.limits('ann', { soft: { nofile: 900 } })",
      says: 'remove those lines there',
      warnsIn: 'apply',
      follow: ': >/etc/security/limits.d/old.conf',
      probe: "su ann -c 'ulimit -Sn'",
      expected: '900',
    },
  ],
};

/** Each container has its own value of this key. */
const SYSCTL: Subject = {
  name: 'sysctl',
  packages: ['procps'],
  rows: [
    {
      advice: 'remove a key from /etc/sysctl.conf',
      provoke: "echo 'net.ipv4.tcp_fin_timeout = 50' >/etc/sysctl.conf",
      site: "sdk.sysctl('net.ipv4.tcp_fin_timeout', { value: '40' })",
      says: 'remove net.ipv4.tcp_fin_timeout from that file',
      warnsIn: 'plan',
      follow: ': >/etc/sysctl.conf',
      probe: 'sysctl -p; sysctl -n net.ipv4.tcp_fin_timeout',
      expected: '40',
    },
  ],
};

export const HOST_SETTINGS: readonly Subject[] = [PACKAGE, UNIT, SESSION, SYSCTL];
