import { testRole } from '@rolecall/roles/testing';
import { params } from './params.ts';
import { planSummary } from './plan-summary.ts';
import { nginx } from './role.ts';
import { hiddenDirectiveWarnings, hostWarnings } from './warnings.ts';

const shop = { names: ['shop.test'], proxy: [{ address: '127.0.0.1', port: 8000 }] };

const evaluated = (given: object, stdout = '') =>
  testRole((hosts) => nginx.on(hosts, given), {
    web: { answers: { setup: { is: 'value', value: { exitCode: 0, stdout, stderr: '' } } } },
  });

test.each([
  [8080, '', true],
  [8080, 'welcome-page', false],
  [8080, 'edited-default', false],
  [80, '', false],
])('a site on port %d of a host with "%s" disables the welcome page: %s', (port, findings, isDisabled) => {
  const resources = evaluated({ sites: { shop: { ...shop, port } } }, findings).resources();
  expect(resources.some(({ kind, key }) => kind === 'absent' && key.endsWith('/default'))).toBe(isDisabled);
});

test('the plan names the sites that are no longer served', () => {
  const raw = 'server { server_name raw.test; }';
  const served = ['shop.test:80', 'old.test:80', 'raw.test:', 'old.test:443', 'shop.test:443'];
  expect(planSummary(params.parse({ raw, sites: { shop } }), served)).toEqual({
    removes: 'the site old.test, port 443 of shop.test',
  });
});

test('a site with `listen` has only those addresses, and the other sites stay reachable there', () => {
  const inside = { names: ['inside.test'], listen: ['127.0.0.1'] };
  const listens = (sites: object) =>
    String(evaluated({ sites }).resource('file', '/etc/nginx/sites-enabled/zz-rolecall-nginx.conf').content).match(
      /(?<=listen )\S*80(?=;)/g,
    );
  expect(listens({ inside })).toEqual(['127.0.0.1:80']);
  expect(listens({ inside, shop })).toEqual(['127.0.0.1:80', '127.0.0.1:80', '80']);
  expect(() => listens({ shop: { ...shop, raw: 'listen 127.0.0.1:80;' } })).toThrow("the site's `listen`");
  expect(() => evaluated({ sites: { inside: { ...inside, listen: ['10.0.0.5'] } } }, 'ipv4=80').resources()).toThrow(
    'Add "listen 10.0.0.5:80;" to them',
  );
});

test("a site's raw directives replace the defaults, and a location's replace the site's", () => {
  const raw = `ssl_protocols TLSv1.3; # proxy_set_header Upgrade none;
    proxy_set_header host "a;b"; location /other { proxy_set_header Upgrade none; }`;
  const locations = { '/api/': { proxy: shop.proxy, raw: 'proxy_set_header Host api;' } };
  const tested = evaluated({ sites: { shop: { ...shop, tls: 'controller', raw, locations } } });
  const text = String(tested.resource('file', '/etc/nginx/sites-enabled/zz-rolecall-nginx.conf').content);
  expect(text).not.toContain('TLSv1.2');
  expect(text.slice(text.indexOf('proxy_pass')).match(/(?<=proxy_set_header )(host|upgrade) .*/gi)).toEqual([
    'Upgrade $http_upgrade;',
    'host "a;b";',
    'Upgrade $http_upgrade;',
    'Host api;',
  ]);
});

test('warns about top-level directives that do not reach a site', () => {
  const raw = 'client_max_body_size 1g; proxy_set_header X-Real-IP $remote_addr; charset utf-8;';
  expect(hiddenDirectiveWarnings('nginx', params.parse({ sites: { shop }, raw }))).toEqual([
    expect.stringMatching(/^client_max_body_size .* `maxBody`\] \[code: setting_not_in_effect\]$/),
    expect.stringMatching(/^proxy_set_header x-real-ip .* `raw`\] \[code: setting_not_in_effect\]$/),
  ]);
});

test('warns that a rollback cannot restore a site that was disabled by hand', () => {
  expect(hostWarnings(params.parse({ sites: { shop } }), 'web', ['disabled=old.test', 'disabled=shop.test'])).toEqual([
    expect.stringMatching(/shop\.test .* \[code: rollback_takes_site_offline\]/),
  ]);
});

test("warns about TLS versions that the port's default site overrides", () => {
  const plain = { ...shop, names: ['plain.test'], tls: 'controller' };
  const strict = { ...shop, tls: 'controller', raw: 'ssl_protocols TLSv1.3;' };
  const warnings = (sites: object, ...findings: string[]) => hostWarnings(params.parse({ sites }), 'web', findings);
  const expected = [expect.stringMatching(/^ssl_protocols of the site strict .* port 443/)];
  expect(warnings({ strict }, 'ipv4=443')).toEqual(expected);
  expect(warnings({ plain, strict })).toEqual(expected);
  expect(warnings({ strict }, 'ipv4=80')).toEqual([]);
  expect(warnings({ plain, strict: { ...strict, default: true } }, 'ipv4=443')).toEqual([]);
});
