import type { Discovered } from '@rolecall/protocol/discovery';
import { generateSite } from './generate.ts';
import { groupFindings, groupText } from './group.ts';

const file = (name: string, text: string, mode = 0o644): Discovered => ({
  kind: 'file',
  name,
  detail: 'added',
  digest: text,
  resources: [{ call: 'file', key: name, params: { content: btoa(text), owner: 'root', group: 'root', mode } }],
});

test('points out outliers, but does not claim that a partly scanned host lacks a finding', () => {
  const hosts = new Map(
    Object.entries({ a: [file('/x', '1')], b: [file('/x', '1')], c: [file('/x', '2')], d: [], e: [] }),
  );
  const groups = groupFindings({ hosts, gaps: [{ host: 'e', reason: 'timeout', offline: false }] });
  expect(groups.map(groupText)).toEqual(['file /x\n  on 2 hosts (a,b): added\n  differs on c: added\n  not on d\n']);
});

test.each([
  ['requirepass hunter', 0o644],
  ['{"dbPassword":\n"hunter"}', 0o644],
  ['url: postgres://app:hunter@db', 0o644],
  ['0 0 * * * mysqldump -phunter', 0o644],
  ['hunter', 0o640],
  ['API_KEYS=hunter', 0o644],
  ['dbPasswordProd=hunter', 0o644],
  ['app:hunter@tcp(db)/', 0o644],
  ['db:5432:*:app:hunter', 0o644],
  ['ldapsearch -w hunter', 0o644],
])('turns %j into a secret', (text, mode) => {
  const { files, secrets } = generateSite('found', new Map([['a', [file('/etc/x', text, mode)]]]));
  expect([...secrets]).toEqual([['found/content-etc-x', text]]);
  expect([...files.values()].join()).not.toContain('hunter');
});

test('declares shared resources once, keeps files inside the site, and reports omissions', () => {
  const shared = file('/etc/a', 'a');
  const hosts = { a: [shared, file('/etc/b/../../../x', 'x '.repeat(50))], b: [shared, file('/opt/y', '\0')] };
  const { files, skipped } = generateSite('found', new Map(Object.entries(hosts)));
  expect([...files.keys()]).toEqual([
    'roles/found-common.ts',
    'roles/found-a/etc-b-..-..-..-x.txt',
    'roles/found-a.ts',
    'site.ts',
  ]);
  expect(files.get('site.ts')).toContain("foundA.on(['a'], {}, { after: [foundCommonUse] })");
  expect([...skipped]).toEqual(['file /opt/y: it is binary; use artifact()']);
});

test('uses a bundled role only on the hosts that it would not change', () => {
  const name = 'prometheus-node-exporter';
  const installed: Discovered = {
    kind: 'package',
    name,
    detail: '',
    resources: [{ call: 'pkg', key: name, params: {} }],
  };
  const listener: Discovered = { kind: 'listener', name: 'tcp/9100', detail: `::, ${name}.service` };
  const hosts = { running: [installed, listener], stopped: [installed] };
  const { files, suggestions } = generateSite('found', new Map(Object.entries(hosts)));
  expect(files.get('site.ts')).toContain("nodeExporter.on(['running'], {})");
  expect(files.get('roles/found-stopped.ts')).toContain(`pkg('${name}')`);
  expect([...suggestions]).toEqual([`@rolecall/node-exporter can manage ${name}`]);
});

test.each([
  ['/etc/sudoers.d/ann', 0o440, "sudoers('ann', { content"],
  ['/etc/sudoers.d/ann', 0o400, "file('/etc/sudoers.d/ann'"],
  ['/etc/systemd/system/a.service.d/b.conf', 0o644, "unit('a.service', { dropIn: 'b', content"],
])('picks the kind for %s with mode %d', (path, mode, call) => {
  const { files } = generateSite('found', new Map([['a', [file(path, 'x\n', mode)]]]));
  expect(files.get('roles/found-common.ts')).toContain(call);
});

test('private crontabs and files in private directories become secrets', () => {
  const findings = [file('/var/spool/cron/crontabs/root', 'a', 0o600), { ...file('/etc/d/x', 'b'), isPrivate: true }];
  expect([...generateSite('found', new Map([['a', findings]])).secrets.values()].sort()).toEqual(['a', 'b']);
});

test.each([
  ['unit', '[Service]\nExecStart=/usr/bin/node /srv/shop/app.js --web /opt/srv/x\n'],
  ['cron', '# /srv/old\n0 3 * * * root /srv/shop/app.js\n'],
] as const)('warns that the program of a %s is omitted', (kind, text) => {
  const { skipped } = generateSite('found', new Map([['a', [{ ...file('/etc/shop', text), kind }]]]));
  expect([...skipped]).toEqual(['/srv/shop/app.js: /etc/shop uses it, but its directory is not scanned']);
});
