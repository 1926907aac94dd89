import { buildRepository, KEY_FILE, offerRpms, streamsOf } from '../rhel/rpms.ts';
import type { Subject } from './row.ts';

const versionsOf = (name: string): string => `rpm -q --qf '%{VERSION} ' ${name}`;
const rpmFile = (name: string): string => `/srv/rpm/lab/noarch/${name}-1.el9.noarch.rpm`;
/** A rebuild renames the directory, which an overlay allows only if it was created on the host. */
const MAKE_RENAMEABLE = 'cd /var/lib; cp -a rpm rpm.new; rm -r rpm; mv rpm.new rpm';
const ZERO_NEWEST_HEADER = `python3 -c "import sqlite3
with sqlite3.connect('/var/lib/rpm/rpmdb.sqlite') as db:
  db.execute('UPDATE Packages SET blob = zeroblob(100) WHERE hnum = (SELECT max(hnum) FROM Packages)')"`;

const DNF: Subject = {
  name: 'dnf',
  prepare: (host) =>
    offerRpms(
      host,
      [
        ...['stale', 'held', 'twice', 'stream'].flatMap((name) => ['1', '2'].map((version) => ({ name, version }))),
        { name: 'fussy', version: '1', post: 'cp /root/ready /root/configured' },
        { name: 'damaged', version: '1' },
      ],
      { 'modules.yaml': streamsOf('stream', ['1', '2']) },
    ),
  rows: [
    {
      advice: 'fetch the metadata',
      provoke: 'dnf -y install stale-1; dnf clean all',
      site: "sdk.packageUpdates('all')",
      says: '"dnf makecache" on the host',
      follow: 'dnf makecache',
      probe: versionsOf('stale'),
      expected: '2',
    },
    {
      advice: 'delete a version lock',
      provoke: 'dnf -y install held-1; dnf versionlock add held',
      site: "sdk.pkg('held', { version: '2-1.el9' })",
      says: 'is on hold',
      probe: versionsOf('held'),
      expected: '2',
    },
    {
      advice: 'remove duplicates',
      provoke: `rpm -i ${rpmFile('twice-1')}; rpm -i ${rpmFile('twice-2')}`,
      site: "sdk.pkg('twice')",
      says: '"dnf remove --duplicates"',
      follow: 'echo y | dnf remove --duplicates',
      probe: versionsOf('twice'),
      expected: '2',
    },
    {
      advice: 'reinstall a package whose script failed',
      site: "sdk.pkg('fussy')",
      says: 'run "dnf reinstall" for that package',
      follow: 'echo done >/root/ready; echo y | dnf reinstall fussy',
      probe: 'cat /root/configured',
      expected: 'done',
    },
    {
      advice: "switch a module's stream",
      provoke: 'dnf -y module enable stream:1; dnf -y install stream',
      site: "sdk.dnfModule('stream', { stream: '2' })",
      says: 'already has the stream 1',
      follow: 'echo y | ADVISED',
      probe: versionsOf('stream'),
      expected: '2',
    },
    {
      advice: 'rebuild a damaged database',
      provoke: `${MAKE_RENAMEABLE}; dnf -y install damaged; ${ZERO_NEWEST_HEADER}`,
      site: "sdk.pkg('damaged')",
      says: 'copy /var/lib/rpm',
      follow: 'cp -a /var/lib/rpm /root/rpm; ADVISED',
      probe: `${versionsOf('damaged held')}; rpm -qa 2>&1 >/dev/null`,
      expected: '1 2',
    },
  ],
};

/** With the package that requires them, they exceed the limit of a transaction by one. */
const PARTS = Array.from({ length: 1500 }, (_, index) => `part${index}`);
const WHOLE = `Name: whole\nVersion: 1\nRelease: 1\nSummary: -\nLicense: MIT\nBuildArch: noarch
${PARTS.map((name) => `Requires: ${name}\n`).join('')}%description\n%files
${PARTS.map((name) => `%package -n ${name}\nSummary: -\n%description -n ${name}\n%files -n ${name}\n`).join('')}`;

const LARGE_TRANSACTION: Subject = {
  name: 'large-transaction',
  prepare: (host) => offerRpms(host, [WHOLE]),
  rows: [
    {
      advice: 'run dnf for too many packages',
      site: "sdk.pkg('whole')",
      says: 'Run dnf on the host for a change of this size',
      follow: 'dnf -y install whole >/dev/null',
      probe: "rpm -qa whole 'part[0-9]*' | wc -l",
      expected: '1501',
    },
  ],
};

/** The refusal comes after ten minutes. */
const LOCK: Subject = {
  name: 'lock',
  prepare: (host) =>
    offerRpms(host, [
      { name: 'slow', version: '1', post: 'touch /root/locked; cat /root/proceed' },
      { name: 'waiting', version: '1' },
    ]),
  rows: [
    {
      advice: 'wait for another dnf',
      provoke: `mkfifo /root/proceed; systemd-run --unit=slow dnf -y install slow
        until [ -e /root/locked ]; do systemctl is-active -q slow; sleep 1; done`,
      site: "sdk.pkg('waiting')",
      says: 'another program is using dnf',
      follow: 'echo >/root/proceed; while systemctl is-active -q slow; do sleep 1; done',
      probe: "rpm -q --qf '%{NAME} ' slow waiting",
      expected: 'slow waiting',
    },
  ],
};

/** The repository's signing key, which is generated on the host. */
let key = '';
const signed = (): string =>
  `sdk.dnfRepository('signed', ${JSON.stringify({ urls: ['file:///srv/rpm/signed'], key })}), sdk.pkg('vouched')`;

const REPOSITORY: Subject = {
  name: 'repository',
  async prepare(host) {
    await buildRepository(host, 'signed', [{ name: 'vouched', version: '1' }], { signed: true });
    key = await host.readFile(KEY_FILE);
  },
  rows: [
    {
      advice: 'remove another file that defines the repository',
      provoke: "printf '[signed]\\nname=old\\nbaseurl=file:///srv/rpm/lab\\n' >/etc/yum.repos.d/old.repo",
      get site() {
        return signed();
      },
      says: 'or remove that file on the host',
      follow: 'rm /etc/yum.repos.d/old.repo',
      probe: `${versionsOf('vouched')}; rpm -q --qf '%{PACKAGER}' gpg-pubkey`,
      expected: '1 test',
    },
    {
      advice: 'remove a key that rpm still trusts',
      site: '',
      says: 'find it with `rpm -qi gpg-pubkey`, and remove it with `rpm -e`',
      warnsIn: 'apply',
      follow: `rpm -e gpg-pubkey-$(rpm -qi gpg-pubkey | sed -n 's/^Version  *: //p')`,
      probe: 'rpm -qa gpg-pubkey',
      expected: '',
    },
  ],
};

const FIREWALL = "sdk.firewall('host', { ingress: [{ ports: [7001] }] })";
/** Has the priority of a firewall named `host`. */
const RULE = 'rule priority="17283" port port="81" protocol="tcp" accept';
const OPEN_PORTS = `{ firewall-cmd --list-rich-rules; firewall-cmd --permanent --list-rich-rules; } | sed -n 's/.* port="\\([0-9]*\\)".*/\\1/p'`;

const FIREWALLD: Subject = {
  name: 'firewalld',
  prepare: 'systemctl start firewalld',
  rows: [
    {
      advice: "remove a rule that has the firewall's priority",
      provoke: `firewall-cmd --permanent --add-rich-rule='${RULE}'; firewall-cmd --reload`,
      site: FIREWALL,
      says: 'from both the running and the permanent configuration',
      follow: `firewall-cmd --remove-rich-rule='${RULE}'; firewall-cmd --permanent --remove-rich-rule='${RULE}'`,
      probe: OPEN_PORTS,
      expected: '7001 7001',
    },
    {
      advice: 'remove the rules that stay in a stopped firewalld',
      provoke: 'systemctl stop firewalld',
      site: '',
      says: 'remove them by hand',
      warnsIn: 'apply',
      follow: `sed -i '/<rule priority="17283"/,/<\\/rule>/d' /etc/firewalld/zones/public.xml`,
      probe: `systemctl start firewalld; ${OPEN_PORTS}`,
      expected: '',
    },
  ],
};

const OPEN = { upgrades: { automatic: 'none' }, ssh: { passwords: true, maxAuthTries: 4 } };

const BASE: Subject = {
  name: 'base',
  role: 'base',
  rows: [
    {
      advice: 'make sshd include its drop-ins',
      provoke: 'sed -i /^Include/d /etc/ssh/sshd_config',
      site: OPEN,
      says: '"Include /etc/ssh/sshd_config.d/*.conf"',
      follow: "sed -i '1i Include /etc/ssh/sshd_config.d/*.conf' /etc/ssh/sshd_config; sshd -t",
      probe: 'sshd -T | grep ^maxauthtries',
      expected: 'maxauthtries 4',
    },
    {
      advice: "declare the ports of firewalld's custom rules",
      provoke: 'systemctl enable firewalld; firewall-cmd --permanent --add-port=7002/tcp; firewall-cmd --reload',
      site: { ...OPEN, firewall: {} },
      says: 'add the ports from "firewall-cmd --list-all-zones" to `ingress`',
      follow: 'firewall-cmd --list-all-zones | grep 7002/tcp',
      corrected: { ...OPEN, firewall: { ingress: [{ ports: [7002] }], overFirewalld: true } },
      probe: `${OPEN_PORTS} | grep 7002`,
      expected: '7002 7002',
    },
  ],
};

export const RHEL: readonly Subject[] = [DNF, REPOSITORY, FIREWALLD, BASE, LARGE_TRANSACTION, LOCK];
