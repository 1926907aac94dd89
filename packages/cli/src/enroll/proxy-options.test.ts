import { proxyOf } from './proxy-options.ts';

const url = 'http://me:secret@proxy:3128';

test('takes the proxy from the environment, and rewrites wildcards', () => {
  expect(proxyOf({ proxyBypass: '*.example.net, fd00::/8' }, { ROLECALL_PROXY: url })).toEqual({
    proxy: { url, bypass: '.example.net,fd00::/8' },
  });
});

test.each(['*', 'controller:7443', 'web*'])('rejects --proxy-bypass %s, which curl would ignore', (proxyBypass) => {
  expect(() => proxyOf({ proxy: url, proxyBypass }, {})).toThrow('invalid --proxy-bypass');
});
