import { kinds } from '@rolecall/resources/kinds';
import * as fc from 'fast-check';
import { validateKindParams } from './decode.ts';

const samples: Readonly<Record<keyof typeof kinds, readonly Record<string, unknown>[]>> = {
  dnfModule: [{ name: 'nodejs', stream: '22' }],
  dnfRepository: [{ name: 'x', urls: ['https://a.example/rpm'], keyFile: '/etc/key.asc' }],
  selinuxBoolean: [{ name: 'httpd_can_network_connect' }],
  selinuxFileContext: [{ path: '/srv/shop', type: 'httpd_sys_content_t' }],
  selinuxPort: [{ port: '8081/tcp', type: 'http_port_t' }],
  aptRepository: [
    { name: 'x', uris: ['https://a.example/apt'], suites: ['./'], keyFile: '/etc/key.asc' },
    { name: 'x', uris: ['file:/srv/apt'], suites: ['stable'], components: ['main'], keyFile: '/etc/key.asc' },
  ],
  artifact: [
    { path: '/opt/app', version: '1.0', sha256: 'a'.repeat(64), url: 'https://a.example/app.tar.gz' },
    { path: '/opt/app', version: '1.0', sha256: 'a'.repeat(64), format: 'deb', headers: { authorization: 'x' } },
  ],

  alternatives: [{ name: 'editor', path: '/usr/bin/vim.basic' }],
  authorizedKey: [{ user: 'app', key: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA x', options: 'no-pty' }],
  cron: [{ name: 'backup', schedule: '17 3 * * *', command: 'backup', environment: { MAILTO: '' } }],
  hostname: [{ name: 'web-1' }],
  hostsEntry: [
    { name: 'web-1', address: ['10.0.0.1', '::5'] },
    { name: 'web-1', address: '10.0.0.1', aliases: ['w'] },
  ],
  limits: [{ domain: '@redis', soft: { nofile: 65_536, core: 'unlimited' } }],
  locale: [{ name: 'de_DE.UTF-8' }],
  logRotate: [{ name: 'app', paths: ['/var/log/app/*.log'], create: { mode: 0o640, owner: 'app', group: 'adm' } }],
  sudoers: [{ name: 'deploy', content: '' }],
  timezone: [{ zone: 'Europe/Berlin' }],
  certificate: [
    { path: '/x.crt', keyPath: '/x.key', names: ['a.example', '10.0.0.1'] },
    { path: '/x.crt', keyPath: '/x.key', pair: { certificate: 'x', key: 'y' } },
  ],
  command: [
    { name: 'reindex', argv: ['true'] },
    { name: 'x', argv: ['true'], creates: '/tmp/x' },
  ],
  container: [
    { name: 'x', image: `a.example/x@sha256:${'a'.repeat(64)}` },
    { name: 'x', image: `a.example:5000/x/y:1.0@sha256:${'a'.repeat(64)}`, environment: { A: 'b' }, ports: ['80:80'] },
  ],
  directory: [{ path: '/srv/data' }],
  packageUpdates: [{ only: 'security', except: ['curl'] }],
  git: [{ path: '/x', repository: '/y', ref: 'main' }],
  pythonEnv: [{ path: '/x' }],
  compose: [{ name: 'x', content: 'y', directory: '/x' }],
  mysqlDatabase: [{ name: 'x' }],
  mysqlGrant: [{ user: 'x', database: 'y', privileges: ['ALL'] }],
  mysqlUser: [{ name: 'x', socket: true }],
  postgresDatabase: [{ name: 'x' }],
  postgresExtension: [{ name: 'x', database: 'y' }],
  postgresGrant: [{ user: 'x', role: 'y' }],
  postgresUser: [{ name: 'x' }],
  dnsRecord: [{ name: 'db.example.com', values: ['10.0.0.1'], server: '10.0.0.53' }],
  file: [
    // The defaults for a whole file come from the provider, not the schema.
    { path: '/etc/motd', content: 'hello', owner: 'root', group: 'root', mode: 0o644 },
    { path: '/etc/redis/redis.conf', keys: { port: '6379', save: ['900 1'] }, format: 'redis', seed: '' },
    { path: '/etc/app.yml', keys: { 'a.b': { c: [1, null, true] } }, absentKeys: ['d'], format: 'yaml' },
    { path: '/etc/hosts', lines: [{ line: 'x', match: '^x' }], blocks: { a: 'b' }, comment: ';' },
  ],
  group: [{ name: 'app' }],
  exclusive: [{ path: '/srv/old', except: ['*.conf'] }],
  unmanaged: [{ finding: 'user x', reason: 'y' }],
  absent: [{ path: '/srv/old' }, { path: '/srv/old', recursive: true }],
  link: [{ path: '/srv/current', target: '/srv/one' }],
  package: [{ name: 'redis-server' }],
  service: [{ name: 'redis-server', enabled: true, running: true, restartOn: ['file:/etc/motd'] }],
  sysctl: [{ name: 'vm.overcommit_memory', value: '1' }],
  unit: [{ name: 'app.service', content: '[Service]\nExecStart=/bin/true\n' }],
  assert: [{ name: 'x', path: '/x', hint: 'y' }],
  liveSettings: [{ name: 'x', expected: {}, command: ['true'], waitingFor: 'a restart' }],
  wait: [{ name: 'x', path: '/x' }],
  firewall: [{ name: 'host', ingress: [{ ports: [22, '80-90'], peers: ['10.0.0.0/8'] }] }],
  timer: [{ name: 'x', argv: ['true'], calendar: 'daily' }],
  reboot: [{ name: 'x' }],
  hugepages: [{ enabled: 'never' }],
  kernelModule: [{ name: 'x' }],
  filesystem: [{ device: '/dev/x', type: 'ext4' }],
  mount: [{ path: '/x', source: '/dev/x', type: 'ext4' }],
  swap: [{ path: '/x' }],
  guardedFile: [{ path: '/x', content: '', apply: ['true'] }],
  user: [{ name: 'app' }],
};

const cases = Object.entries(samples).flatMap(([kind, all]) => all.map((params) => [kind, params] as const));

test.each(cases)('%s accepts valid parameters and applies the schema defaults: %j', (kind, params) => {
  const schema = kinds[kind as keyof typeof kinds].params;
  const given = structuredClone(params);
  expect(validateKindParams(kind, given)).toBeUndefined();
  expect(given).toEqual(schema.parse(params));
});

test.each(cases)('%s rejects wrong types and unknown keys like its schema: %j', async (kind, params) => {
  const schema = kinds[kind as keyof typeof kinds].params;
  await fc.assert(
    fc.property(fc.constantFrom(...Object.keys(params), 'unknown'), fc.jsonValue(), (name, value) => {
      const mangled = { ...structuredClone(params), [name]: value };
      const { data, error } = schema.safeParse(mangled);
      // The agent receives the schema's output, in which a number may have been coerced to a string.
      const isRejected = validateKindParams(kind, structuredClone(data ?? mangled)) !== undefined;
      // Custom refinements only run when the site is validated. The agent checks just the structure.
      if (isRejected) expect(error).toBeDefined();
      else expect(error?.issues.every((issue) => issue.code === 'custom') ?? true).toBe(true);
    }),
  );
});

test('rejects an unknown kind and names it', () => {
  expect(validateKindParams('teleport', {})).toContain('teleport');
  expect(validateKindParams('__proto__', {})).toContain('__proto__');
});
