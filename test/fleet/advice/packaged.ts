import { installQuietly } from '../harness/web-services.ts';
import { ARTIFACT, tool } from './programs.ts';
import { HOST, type Subject } from './row.ts';

const ACCOUNT: Subject = {
  name: 'account',
  packages: ['libpam-systemd', 'dbus'],
  prepare: 'useradd -m ann; useradd -m bob; systemctl start dbus systemd-logind',
  rows: [
    {
      advice: 'end the sessions of a locked user',
      provoke: 'systemd-run -p User=ann -p PAMName=login -p Type=exec sleep infinity',
      site: "sdk.user('ann', { locked: true })",
      says: 'end them with: loginctl terminate-user ann',
      warnsIn: 'plan',
      follow: "loginctl terminate-user ann; timeout 60 sh -c 'while pgrep --uid ann; do sleep 1; done'",
      probe: 'ps -o comm= -u ann || echo none',
      expected: 'none',
    },
    {
      advice: 'end the programs of a locked user',
      provoke: 'systemd-run -p User=bob -p Type=exec sleep infinity',
      site: "sdk.user('bob', { locked: true })",
      says: 'end them with: pkill --uid bob',
      warnsIn: 'plan',
      follow: 'pkill --uid bob',
      probe: 'ps -o comm= -u bob || echo none',
      expected: 'none',
    },
  ],
};

const OLD_ARTIFACT: Subject = {
  ...ARTIFACT,
  rows: [
    {
      advice: 'move away a version that Rolecall 0.1 unpacked',
      applied: tool(''),
      provoke: `cd /opt/tool/1; python3 -c "import json
record = json.load(open('.rolecall-artifact')); del record['layout']; json.dump(record, open('.rolecall-artifact', 'w'))"`,
      site: tool("as: 'renamed'"),
      says: 'to unpack it again, move /opt/tool/1 away',
      warnsIn: 'plan',
      follow: 'mv /opt/tool/1 /root/tool',
      probe: 'cat /opt/tool/current/renamed',
      expected: 'tool',
    },
  ],
};

/** The package's unit runs a stand-in for the daemon, so that nothing contacts a time server or adjusts the clock. */
const timeDaemon = (name: string): Subject => ({
  name: 'time-sync',
  role: 'time-sync',
  cached: ['chrony'],
  // These packages conflict with chrony, so they cannot be cached with it.
  prepare: (host) => host.exec(['systemctl', 'stop', 'chrony']).then(() => installQuietly(host, [name])),
  rows: [
    {
      advice: `remove ${name}`,
      provoke: `cp /bin/sleep /usr/local/sbin/ntpd; mkdir /etc/systemd/system/${name}.service.d
        [ ! -d /etc/openntpd ] || echo 'listen on 127.0.0.1' >/etc/openntpd/ntpd.conf
        printf '%s\\n' [Unit] ConditionCapability= [Service] Type=exec PIDFile= ExecStartPre= ExecStart= \\
          'ExecStart=/usr/local/sbin/ntpd infinity' >/etc/systemd/system/${name}.service.d/idle.conf
        systemctl daemon-reload; systemctl start ${name}`,
      site: { source: HOST },
      says: `runs ${name}, which conflicts`,
      follow: 'echo y | ADVISED',
      probe: 'systemctl is-active chrony; pgrep -c -x ntpd || :',
      expected: 'active 0',
    },
  ],
});

const RUN_IDLE = 'docker run --detach --init --name idle idle:1 /busybox sleep 1000000';

const DOCKER: Subject = {
  name: 'docker',
  role: 'docker',
  packages: ['busybox-static'],
  cached: ['docker.io', 'docker-cli', 'docker-compose'],
  prepare: (host) => installQuietly(host, ['podman-docker']),
  rows: [
    {
      advice: 'remove podman-docker',
      site: { settings: { 'live-restore': true } },
      says: 'podman-docker is installed. Remove that package',
      follow: 'apt-get remove -y podman-docker',
      probe: `tar -C /bin -c busybox | docker import - idle:1 >/dev/null; ${RUN_IDLE} >/dev/null; docker ps --format {{.Names}}`,
      expected: 'idle',
    },
    {
      advice: 'recreate containers for a new default',
      site: { settings: { 'live-restore': true, 'log-driver': 'journald' } },
      says: 'recreate them after the apply',
      warnsIn: 'apply',
      follow: `docker rm --force idle; ${RUN_IDLE}`,
      probe: 'docker inspect --format {{.HostConfig.LogConfig.Type}} idle',
      expected: 'journald',
    },
    {
      advice: 'restart Docker without containers for a new bridge',
      site: { settings: { 'live-restore': true, 'log-driver': 'journald', bip: '172.27.9.1/24' } },
      says: 'after the apply, stop all containers and restart Docker',
      warnsIn: 'apply',
      follow: 'docker stop idle; systemctl restart docker',
      probe: "ip -4 -br address show docker0 | awk '{ print $3 }'",
      expected: '172.27.9.1/24',
    },
  ],
};

const OPEN = { upgrades: { automatic: 'none' }, ssh: { passwords: true } };
const FILTERED = { ...OPEN, firewall: { ingress: [{ ports: [8090] }] } };

const BASE: Subject = {
  name: 'base',
  role: 'base',
  packages: ['firewalld', 'shorewall', 'dbus'],
  cached: ['nftables', 'sudo', 'unattended-upgrades'],
  prepare: 'systemctl disable firewalld shorewall; systemctl reload-or-restart dbus',
  rows: [
    {
      advice: 'disable firewalld',
      provoke: 'systemctl enable --now firewalld; firewall-cmd --state',
      site: FILTERED,
      says: 'already runs firewalld',
      probe: 'nft list tables | grep -c firewalld || :; nft list ruleset | grep -c 8090',
      expected: '0 1',
    },
    {
      advice: 'disable shorewall',
      applied: OPEN,
      provoke: `cd /etc/shorewall; printf 'fw firewall\\nnet ipv4\\n' >zones; echo 'net host0' >interfaces
        printf 'fw net ACCEPT\\nall all DROP\\n' >policy; sed -i s/^startup=0/startup=1/ /etc/default/shorewall
        systemctl enable --now shorewall; iptables -S INPUT | grep -x -- '-P INPUT DROP'`,
      site: FILTERED,
      says: 'already runs shorewall',
      probe: 'iptables -S INPUT',
      expected: '-P INPUT ACCEPT',
    },
  ],
};

export const PACKAGED: readonly Subject[] = [
  ...[ACCOUNT, OLD_ARTIFACT],
  ...['ntpsec', 'openntpd'].map(timeDaemon),
  ...[DOCKER, BASE],
];
