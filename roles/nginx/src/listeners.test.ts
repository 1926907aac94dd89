import { ipv6Ports } from './listeners.ts';
import { params } from './params.ts';

const site = { names: ['shop.test'], tls: 'controller' };

test.each([
  ['a host without IPv6', {}, [], []],
  ['a host without other sites', {}, ['ipv6'], [80, 443]],
  ['next to a site with only IPv4', {}, ['ipv6', 'ipv4=80'], [443]],
  ['next to a site with both', {}, ['ipv6', 'ipv4=80', 'ipv6=80'], [80, 443]],
  ['if the welcome page has IPv6', {}, ['ipv6', 'ipv4=80', 'default-ipv6=80'], [80, 443]],
  [
    'in place of the welcome page',
    { sites: { shop: { ...site, default: true } } },
    ['ipv6', 'ipv4=80', 'default-ipv6=80'],
    [443],
  ],
  ['with ipv6: true', { ipv6: true }, ['ipv6', 'ipv4=80'], [80, 443]],
  ['with ipv6: false', { ipv6: false }, ['ipv6'], []],
])('IPv6 ports: %s', (_, more, findings, ports) => {
  expect(ipv6Ports(params.parse({ sites: { shop: site }, ...more }), findings)).toEqual(ports);
});
