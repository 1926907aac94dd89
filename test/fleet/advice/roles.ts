import { HOST, type Subject } from './row.ts';

export const curl = (url: string, ...options: readonly string[]): string =>
  `curl -sSf --retry 30 --retry-delay 1 --retry-all-errors ${options.join(' ')} '${url}'`;

export const SERVER = {
  git: { repository: '/srv/app.git', ref: 'main' },
  command: ['python3', '-m', 'http.server', '-b', '127.0.0.1', '8000'],
  port: 8000,
};

export const APP: Subject = {
  name: 'app',
  role: 'app',
  packages: ['git', 'python3', 'curl'],
  prepare: `git config --system safe.directory '*'; git init -b main /srv/app.git; cd /srv/app.git; echo shop >index.html
    git add .; git -c user.name=dev -c user.email=dev@example.test commit -m first`,
  rows: [
    {
      advice: 'change the home of an existing user',
      provoke: 'useradd --system --create-home app',
      site: SERVER,
      says: 'already has the user app',
      probe: curl('127.0.0.1:8000'),
      expected: 'shop',
    },
    {
      advice: 'reset the start guard',
      provoke: `echo old >/var/lib/app/data; rolecall-guard-app-app record; systemctl stop app
        find /var/lib/app -mindepth 1 -delete; echo restored >/var/lib/app/data`,
      site: SERVER,
      says: 'To accept the data that is there now',
      probe: `${curl('127.0.0.1:8000')}; cat /var/lib/app/data`,
      expected: 'shop restored',
    },
  ],
};

const docs = (port: number, name = 'docs.test') => ({ sites: { docs: { names: [name], port, files: '/srv/docs' } } });
const OTHER_SITE = '/etc/nginx/sites-enabled/zzz';

const NGINX: Subject = {
  name: 'nginx',
  role: 'nginx',
  packages: ['nginx', 'curl'],
  prepare: 'mkdir /srv/docs; echo docs >/srv/docs/index.html',
  rows: [
    {
      advice: 'stop and remove an nginx that is not from a package',
      provoke: 'cp /usr/sbin/nginx /usr/local/sbin; systemd-run --unit=own-nginx -p Type=forking /usr/local/sbin/nginx',
      site: docs(80),
      says: 'Stop and remove it',
      follow: 'systemctl stop own-nginx; rm /usr/local/sbin/nginx',
      probe: curl('127.0.0.1', '-H Host:docs.test'),
      expected: 'docs',
    },
    {
      advice: 'stop the program that has the port',
      provoke: 'systemd-run --unit=other --socket-property=ListenStream=8080 true',
      site: docs(8080),
      says: 'Stop it, or choose another port',
      follow: 'systemctl stop other.socket',
      probe: curl('127.0.0.1:8080'),
      expected: 'docs',
    },
    {
      advice: 'mark another site as the default',
      provoke: `echo 'server { listen 8081; server_name mine.test; return 200 other; }' >${OTHER_SITE}`,
      site: docs(8081),
      says: 'Add default_server to its listen directive',
      follow: `sed -i 's/8081/& default_server/' ${OTHER_SITE}`,
      probe: `${curl('127.0.0.1:8081', '-H Host:docs.test')}; ${curl('127.0.0.1:8081')}`,
      expected: 'docs other',
    },
    {
      advice: 'remove a name from another site',
      site: docs(8081, 'mine.test'),
      says: 'Remove it from one of them',
      follow: `sed -i 's/server_name mine.test;//' ${OTHER_SITE}`,
      probe: `until ${curl('127.0.0.1:8081', '-H Host:mine.test')} | grep docs; do sleep 1; done`,
      expected: 'docs',
    },
  ],
};

export const HAPROXY = '/etc/haproxy/haproxy.cfg';
export const balancer = (port: number) => ({
  frontends: { web: { port, backends: [{ address: '127.0.0.1', port: 8000 }] } },
});

/** Its back end is the application above. */
const LOAD_BALANCER: Subject = {
  name: 'load-balancer',
  role: 'load-balancer',
  packages: ['haproxy', 'curl'],
  rows: [
    {
      advice: 'move the configuration to its default path',
      provoke: `cp ${HAPROXY} /srv/haproxy.cfg; echo CONFIG=/srv/haproxy.cfg >>/etc/default/haproxy; systemctl start haproxy`,
      site: balancer(8090),
      says: 'move the file there, remove CONFIG from /etc/default/haproxy',
      follow: `mv /srv/haproxy.cfg ${HAPROXY}; sed -i /^CONFIG/d /etc/default/haproxy; ADVISED`,
      probe: curl('127.0.0.1:8090'),
      expected: 'shop',
    },
    {
      advice: 'delete a section that the site lacks',
      provoke: `printf 'listen old\\n  bind 127.0.0.1:8092\\n' >${HAPROXY}`,
      site: balancer(8091),
      says: 'or delete them from the file',
      follow: `: >${HAPROXY}`,
      probe: curl('127.0.0.1:8091'),
      expected: 'shop',
    },
  ],
};

export const PROMETHEUS_CONFIG = '/etc/prometheus/prometheus.yml';
const UNITS = '/etc/systemd/system';
const FLAGS = '--storage.tsdb.path=/var/lib/prometheus/own';
export const scraping = (interval: string) => ({ scrape: [], interval });
export const INTERVAL = `${curl('127.0.0.1:9090/api/v1/status/config')} | grep -oE 'scrape_interval: [0-9]+s' | uniq`;

const PROMETHEUS: Subject = {
  name: 'prometheus',
  role: 'prometheus',
  packages: ['prometheus', 'curl'],
  prepare: 'install -d -o prometheus -g prometheus /var/lib/prometheus/own',
  rows: [
    {
      advice: 'replace a whole unit with flags in ARGS',
      provoke: `printf '[Service]\\nUser=prometheus\\nExecStart=/usr/bin/prometheus ${FLAGS}\\n' >${UNITS}/prometheus.service
        systemctl daemon-reload; systemctl start prometheus`,
      site: scraping('2s'),
      says: 'delete that unit',
      follow: `echo 'ARGS="${FLAGS}"' >/etc/default/prometheus; rm ${UNITS}/prometheus.service; ADVISED`,
      probe: `${INTERVAL}; pgrep -a -x prometheus | cut -d' ' -f3`,
      expected: `scrape_interval: 2s ${FLAGS}`,
    },
    {
      advice: 'move the configuration to its default path',
      provoke: `cp ${PROMETHEUS_CONFIG} /srv; echo 'ARGS="${FLAGS} --config.file=/srv/prometheus.yml"' >/etc/default/prometheus
        systemctl restart prometheus`,
      site: scraping('3s'),
      says: 'move the file there, remove --config.file',
      follow: `mv /srv/prometheus.yml ${PROMETHEUS_CONFIG}; sed -i 's/ --config.file=[^"]*//' /etc/default/prometheus; ADVISED`,
      probe: INTERVAL,
      expected: 'scrape_interval: 3s',
    },
    {
      advice: 'delete a job that the site lacks',
      provoke: `printf 'scrape_configs:\\n  - job_name: old\\n' >${PROMETHEUS_CONFIG}`,
      site: scraping('4s'),
      says: 'or delete them from the file',
      follow: `sed -i /old/d ${PROMETHEUS_CONFIG}`,
      probe: INTERVAL,
      expected: 'scrape_interval: 4s',
    },
  ],
};

const WIREGUARD: Subject = {
  name: 'wireguard',
  role: 'wireguard',
  siteOptions: `networks: { private: '10.77.0.0/24' }, hosts: { ${HOST}: { addresses: { private: '10.77.0.1' } } },`,
  packages: ['wireguard-tools', 'wireguard-go'],
  rows: [
    {
      advice: 'take down an interface that was set up by hand',
      provoke: `umask 077; printf '[Interface]\\nPrivateKey = %s\\nAddress = 10.78.0.1/24\\n' $(wg genkey) >/etc/wireguard/wg0.conf
        systemctl enable --now wg-quick@wg0`,
      site: { subnet: '10.77.0.0/24', userspace: true },
      says: 'was not written by Rolecall',
      follow: 'ADVISED; mv /etc/wireguard/wg0.conf /root',
      probe: "ip -4 -br address show wg0 | awk '{ print $3 }'",
      expected: '10.77.0.1/24',
    },
  ],
};

/** Without servers, chrony contacts nobody. In a container, it leaves the clock alone. */
const TIME_SYNC: Subject = {
  name: 'time-sync',
  role: 'time-sync',
  cached: ['chrony'],
  rows: [
    {
      advice: 'stop an ntpd that is not from a package',
      provoke:
        'cp /bin/sleep /usr/local/sbin/ntpd; systemd-run --unit=own-ntpd -p Type=exec /usr/local/sbin/ntpd infinity',
      site: { source: HOST },
      says: 'then stop and disable it',
      follow: 'systemctl stop own-ntpd',
      probe: 'systemctl is-active chrony',
      expected: 'active',
    },
  ],
};

export const ROLES: readonly Subject[] = [APP, NGINX, LOAD_BALANCER, PROMETHEUS, WIREGUARD, TIME_SYNC];

export const BASE: Subject = {
  name: 'base',
  role: 'base',
  packages: ['iptables-persistent'],
  cached: ['nftables', 'sudo', 'unattended-upgrades'],
  rows: [
    {
      advice: 'disable netfilter-persistent',
      provoke: `iptables -A INPUT -p tcp --dport 8090 -j DROP; netfilter-persistent save
        systemctl enable --now netfilter-persistent`,
      site: { firewall: { ingress: [{ ports: [8090] }] }, upgrades: { automatic: 'none' } },
      says: 'would have to pass two firewalls',
      probe: 'iptables -S INPUT',
      expected: '-P INPUT ACCEPT',
    },
  ],
};
