import { coturnConfig, restundConfig } from './config.ts';
import type { Params } from './params.ts';

const params = {
  port: 3478,
  relay: { first: 49_152, last: 65_535 },
  realm: 'example.com',
  secret: 'shared',
  settings: {},
} as unknown as Params;
const tls = { port: 5349, certificate: 'certificate', key: 'key' } as unknown as NonNullable<Params['tls']>;
const own = { own: '10.0.0.5', public: '10.0.0.5' };
const behindNat = { own: '10.0.0.5', public: '198.51.100.7' };

describe('coturnConfig', () => {
  test('advertises the public address and relays from the private one', () => {
    expect(coturnConfig(params, own)).not.toContain('external-ip');
    const lines = coturnConfig(params, behindNat).split('\n');
    expect(lines).toEqual(expect.arrayContaining(['external-ip=198.51.100.7/10.0.0.5', 'relay-ip=10.0.0.5']));
    expect(lines).toEqual(expect.arrayContaining(['min-port=49152', 'max-port=65535', 'static-auth-secret=shared']));
  });

  test('enables TLS only with a certificate, and puts custom settings last', () => {
    expect(coturnConfig(params, own).split('\n')).toContain('no-tls');
    const text = coturnConfig({ ...params, tls, settings: { zrest: true, 'prometheus-port': 9641 } }, own);
    expect(text).not.toContain('no-tls');
    expect(text).toContain('\ntls-listening-port=5349\ncert=/etc/restund/restund.pem\n');
    expect(text).toMatch(/\nzrest\nprometheus-port=9641\n$/);
  });
});

test('restundConfig sets the listen addresses, relay addresses and secret', () => {
  const lines = restundConfig({ ...params, tls }, behindNat).split('\n');
  expect(lines).toEqual(
    expect.arrayContaining([
      'udp_listen 10.0.0.5:3478',
      'tls_listen 10.0.0.5:5349,/etc/restund/restund.pem',
      'turn_relay_addr 10.0.0.5',
      'turn_public_addr 198.51.100.7',
      'zrest_secret shared',
    ]),
  );
  expect(restundConfig(params, { own: 'fd00::5', public: 'fd00::5' })).toMatch(
    /udp_listen \[fd00::5\]:3478\n.*turn_relay_addr6 fd00::5\n/s,
  );
});

test("a setting replaces restund's default, but adds to its modules", () => {
  const text = restundConfig({ ...params, settings: { turn_max_lifetime: 600, module: 'status.so' } }, own);
  expect(text.match(/^turn_max_lifetime .*/gm)).toEqual(['turn_max_lifetime 600']);
  expect(text.match(/^module .*/gm)).toEqual(expect.arrayContaining(['module auth.so', 'module status.so']));
});
