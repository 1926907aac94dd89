import { makeSignedRepository } from '../kinds/apt-repository.ts';
import { offerPackages, REPOSITORY } from '../kinds/tiny-packages.ts';
import type { Subject } from './row.ts';

/** Leaves a package as a power cut during its unpacking would. */
const damage = (name: string): string =>
  `sed -i '/^Package: ${name}$/,/^Status/s/^Status.*/Status: install reinstreq half-installed/' /var/lib/dpkg/status`;
export const statusOf = (name: string): string => `dpkg-query -W -f '\${db:Status-Status} \${Version} ' ${name}`;

const PACKAGE: Subject = {
  name: 'package',
  packages: ['gpg', 'gpg-agent'],
  async prepare(host) {
    await makeSignedRepository(host);
    await offerPackages(host, [
      ...['held', 'plain', 'later', 'orphan'].map((name) => ({ name, version: '1' })),
      { name: 'held', version: '2' },
      { name: 'fussy', version: '1', scripts: { postinst: 'test -e /root/ready' } },
    ]);
  },
  rows: [
    {
      advice: 'release a hold',
      provoke: 'apt-get install -y held=1; apt-mark hold held',
      site: "sdk.pkg('held', { version: '2' })",
      says: 'is on hold',
      probe: statusOf('held'),
      expected: 'installed 2',
    },
    {
      advice: 'repair a package that cannot be configured',
      provoke: '! apt-get install -y fussy',
      site: "sdk.pkg('plain')",
      says: 'repair the package or declare it absent',
      follow: 'touch /root/ready; dpkg --configure fussy',
      probe: statusOf('fussy plain'),
      expected: 'installed 1 installed 1',
    },
    {
      advice: 'reinstall a damaged package',
      provoke: `${damage('fussy')}; touch /var/lib/dpkg/updates/0000`,
      site: "sdk.pkg('plain', { absent: true })",
      says: 'fussy (half-installed)',
      warnsIn: 'plan',
      probe: statusOf('fussy'),
      expected: 'installed 1',
    },
    {
      advice: 'remove a damaged package that no repository offers',
      provoke: `sed -i s/orphan/stray/ /srv/build/orphan_1/DEBIAN/control; dpkg-deb -b /srv/build/orphan_1 ${REPOSITORY}/stray.deb
        dpkg -i ${REPOSITORY}/stray.deb; ${damage('stray')}`,
      site: "sdk.pkg('plain'), sdk.pkg('later')",
      says: 'No repository offers stray',
      probe: statusOf('later'),
      expected: 'installed 1',
    },
    {
      advice: 'remove a repository from another source file',
      provoke: "echo 'deb [signed-by=/srv/wrong.asc] file:/srv/signed ./' >/etc/apt/sources.list.d/old.list",
      site: "sdk.aptRepository('signed', { uris: ['file:/srv/signed'], suites: ['./'], keyFile: '/srv/right.asc' })",
      says: 'Remove the repository from /etc/apt/sources.list.d/old.list',
      follow: 'rm /etc/apt/sources.list.d/old.list',
      probe: 'apt-cache show tiny-signed | grep ^Version',
      expected: 'Version: 1.0',
    },
  ],
};

const unitText = (target: string): string =>
  `[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=${target}.target\\n`;

const SERVICE: Subject = {
  name: 'service',
  prepare: `cd /usr/lib/systemd/system
    for path in shut paused /etc/systemd/system/own; do printf '${unitText('multi-user')}' >$path.service; done
    systemctl daemon-reload`,
  rows: [
    {
      advice: 'unmask a unit',
      provoke: 'systemctl mask shut',
      site: "sdk.service('shut', { running: true })",
      says: 'is masked',
      probe: 'systemctl is-active shut',
      expected: 'active',
    },
    {
      advice: 'unmask a unit that is masked until the next boot',
      provoke: 'systemctl mask --runtime paused',
      site: "sdk.service('paused', { running: true })",
      says: 'is masked',
      probe: 'systemctl is-active paused',
      expected: 'active',
    },
    {
      advice: 'remove the file of a unit that is to be masked',
      provoke: 'systemctl enable --now own',
      site: "sdk.service('own', { masked: true, running: false })",
      says: 'while /etc/systemd/system/own.service exists. Remove it',
      follow: 'rm /etc/systemd/system/own.service',
      probe: 'systemctl show --value -p LoadState -p ActiveState own',
      expected: 'masked inactive',
    },
    {
      advice: 'enable the instances of a template again',
      applied: `sdk.unit('worker@.service', { content: '${unitText('multi-user')}' })`,
      provoke: 'systemctl enable --now worker@a',
      site: `sdk.unit('worker@.service', { content: '${unitText('graphical')}' }), sdk.service('worker@a', { enabled: true })`,
      says: 'does not apply to units that are already enabled',
      warnsIn: 'apply',
      probe: 'cd /etc/systemd/system; ls *.wants/worker@a.service',
      expected: 'graphical.target.wants/worker@a.service',
    },
  ],
};

export const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFhbMcAy89SpkhKn0ggpFG8BfrukFFwKf/j/I3Q605Sx ann';

const ACCOUNT: Subject = {
  name: 'account',
  packages: ['openssh-server'],
  prepare: 'useradd -m ann; mkdir -p /run/sshd',
  rows: [
    {
      advice: 'lift the expiry of an account',
      provoke: 'chage -E 2020-01-01 ann',
      site: "sdk.user('ann', { locked: false })",
      says: 'the account expired',
      warnsIn: 'plan',
      probe: 'getent shadow ann | cut -d: -f8',
      expected: '',
    },
    {
      advice: 'remove undeclared keys from another file that sshd reads',
      provoke: `echo 'AuthorizedKeysFile .ssh/authorized_keys /etc/ssh/shared' >/etc/ssh/sshd_config.d/shared.conf
        cp /etc/ssh/ssh_host_ed25519_key.pub /etc/ssh/shared`,
      site: `sdk.authorizedKey('ann', { key: '${KEY}', exclusive: {} })`,
      says: 'Remove them there',
      follow: ': >/etc/ssh/shared',
      probe: 'cat /home/ann/.ssh/authorized_keys',
      expected: KEY,
    },
  ],
};

/** An authoritative server without recursion or root hints, so that it never queries another. */
const NAMED_CONF = `options { directory "/var/cache/bind"; listen-on { 127.0.0.1; }; listen-on-v6 { none; };
  recursion no; dnssec-validation no; notify no; };
zone "." { type hint; file "/dev/null"; };
zone "example.test" { type primary; file "/var/lib/bind/zone"; allow-update { 127.0.0.1; }; };`;

const DNS: Subject = {
  name: 'dns',
  packages: ['bind9', 'bind9-dnsutils'],
  prepare: `echo '${NAMED_CONF}' >/etc/bind/named.conf
    printf '@ 300 SOA ns root 1 3600 600 86400 60\\n@ 300 NS ns\\nns 300 A 192.0.2.1\\nwww 300 CNAME ns\\n' >/var/lib/bind/zone
    chown bind: /var/lib/bind/zone; systemctl start named`,
  rows: [
    {
      advice: 'remove a CNAME',
      site: "sdk.dnsRecord('www.example.test', { values: ['192.0.2.7'], server: '127.0.0.1' })",
      says: 'Remove the CNAME first',
      follow:
        "printf 'server 127.0.0.1\\nzone example.test\\nupdate delete www.example.test CNAME\\nsend\\n' | nsupdate",
      probe: 'dig +short @127.0.0.1 www.example.test',
      expected: '192.0.2.7',
    },
  ],
};

export const SYSTEM: readonly Subject[] = [PACKAGE, SERVICE, ACCOUNT, DNS];
