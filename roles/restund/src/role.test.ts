import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { restund } from './role.ts';

const IMAGE = `quay.io/wire/restund@sha256:${'0'.repeat(64)}`;
const UNIT = '[Service]\nExecStart=/usr/bin/docker run --name restund\n';
const hosts = ['relay-1', 'relay-2'];
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: { 'relay-1': {}, 'relay-2': {} },
    use: ({ secret }) => void restund.on(hosts, { image: IMAGE, secret: secret('turn/secret') }),
  }),
);
const peers = hosts.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: {} }));
const params = (more: object = {}) =>
  call({
    call: 'params',
    use: 'restund',
    params: { image: IMAGE, secret: '\u{E000}secret:turn/secret\u{E001}', ...more },
  }) as Record<string, never>;
const cluster = { use: 'restund', peers, record: null };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: Readonly<Record<string, never>>;
}
const resources = (more: object = {}, decided: Record<string, unknown> = { uids: {} }) =>
  call({
    call: 'resources',
    ...cluster,
    params: params(more),
    decided,
    host: 'relay-1',
  }) as unknown as readonly Declared[];
const ids = (all: readonly Declared[]) => all.map(({ kind, key }) => `${kind}:${key}`);
const found = (all: readonly Declared[], kind: string) => all.find((resource) => resource.kind === kind)?.params;

const decide = (answers: object, more: object = {}) => {
  const absent = { is: 'absent', reason: 'there is none' };
  const all = Object.fromEntries(hosts.map((host) => [host, absent]));
  return call({
    call: 'decide',
    ...cluster,
    params: params(more),
    decided: {},
    answers: { uid: all, engine: all, ports: all, existing: all, ...answers },
  } as never);
};

describe('restund', () => {
  test('sets up the firewall before it starts the relay', () => {
    const order = ids(resources());
    expect(order.indexOf('firewall:restund')).toBeLessThan(order.indexOf('container:restund'));
    expect(order.indexOf('container:restund')).toBeLessThan(order.indexOf('service:restund'));
    expect(found(resources(), 'service')).toMatchObject({ restart: 'later' });
  });

  test('allows other clients and the configured networks before it drops private ranges', () => {
    const { egress } = found(resources({ allow: ['10.9.0.0/16'] }), 'firewall') as never as {
      readonly egress: readonly { readonly action?: string; readonly peers: readonly string[] }[];
    };
    expect(egress.map(({ action = 'accept', peers: [first] }) => [action, first])).toEqual([
      ['accept', 'self'],
      ['drop', 'self'],
      ['accept', '10.9.0.0/16'],
      ['drop', '0.0.0.0/8'],
    ]);
    expect(egress[0]?.peers).toEqual(['self', '10.0.0.1', '10.0.0.2']);
  });

  test('keeps the ports of a running relay open, and announces the ports that its restart closes', () => {
    const content = 'port=3478\ntls_port=5349\nfirst=40000\nlast=41000\n';
    const decided = decide({ ports: { 'relay-2': { is: 'value', value: { size: 1, mode: 0o644, content } } } });
    const all = resources({}, decided as Record<string, unknown>);
    expect(found(all, 'firewall')?.egress).toMatchObject([
      { ports: ['49152-65535'] },
      { ports: ['40000-41000'] },
      { action: 'drop' },
      { action: 'drop' },
    ]);
    expect(found(all, 'service')?.mayStop).toEqual(['tcp/5349']);
  });

  test('warns about ports in settings', () => {
    expect(decide({}, { settings: { 'min-port': 40_000 } })).toMatchObject({
      warnings: [expect.stringContaining('`relay.first`')],
    });
  });

  test('reuses the UID of an existing account', () => {
    const decided = decide({
      uid: { 'relay-1': { is: 'value', value: { exitCode: 0, stdout: '997\n', stderr: '' } } },
    }) as Record<string, unknown>;
    const all = resources({}, decided);
    expect([found(all, 'user'), found(all, 'container')]).toMatchObject([{ uid: 997 }, { user: '997:997' }]);
    expect(found(resources(), 'user')).toMatchObject({ uid: 3478 });
  });

  test("sets the host's ephemeral port range for restund but not for coturn", () => {
    const relay = { first: 50_000, last: 60_000 };
    expect(found(resources({ relay }), 'sysctl')).toMatchObject({ value: '50000 60000' });
    expect(found(resources({ relay, server: 'coturn' }), 'sysctl')).toBeUndefined();
  });

  test('keeps only the capability that the official coturn image needs to start', () => {
    const capabilities = (server: string) => {
      const options: readonly string[] = found(resources({ server }), 'container')?.options ?? [];
      return options.filter((option) => option.startsWith('--cap-'));
    };
    expect(capabilities('coturn')).toEqual(['--cap-drop=ALL', '--cap-add=NET_BIND_SERVICE']);
    expect(capabilities('restund')).toEqual(['--cap-drop=ALL']);
  });

  test('refuses an engine change, and an address for an unknown host', () => {
    const docker = { engine: { 'relay-1': { is: 'value', value: { size: 1, mode: 0o644, content: UNIT } } } };
    expect(() => decide(docker)).toThrow(
      "restund runs under docker on relay-1, but the site specifies podman: set `engine: 'docker'`",
    );
    expect(() => decide(docker, { engine: 'docker' })).not.toThrow();
    expect(() => decide({}, { addresses: { 'relay-3': { public: '198.51.100.7' } } })).toThrow(
      'has an entry for relay-3',
    );
  });

  test('takes a relay over only with its addresses and ports, and checks its secret', () => {
    const stdout = 'range 32768-60999\nudp_listen 10.0.0.1:3478\nturn_public_addr 198.51.100.7\n';
    const answers = { existing: { 'relay-1': { is: 'value', value: { exitCode: 0, stdout, stderr: '' } } } };
    const relay = { first: 32_768, last: 60_999 };
    const addresses = { 'relay-1': { public: '198.51.100.7' } };
    expect(() => decide(answers, { addresses })).toThrow('set `relay: { first: 32768, last: 60999 }`');
    expect(() => decide(answers, { relay })).toThrow('to keep turn_public_addr 198.51.100.7');
    expect(() => decide(answers, { relay, addresses, port: 3500 })).toThrow('to keep udp_listen 10.0.0.1:3478');
    const decided = decide(answers, { relay, addresses }) as Record<string, unknown>;
    expect(found(resources({}, decided), 'file')?.validate).toContain('check-secret');
    expect(found(resources(), 'file')?.validate).toBeUndefined();
  });

  test('keeps advertising the relay address of a relay that has no public address', () => {
    const stdout = 'turn_relay_addr 10.0.0.1\n';
    const answers = { existing: { 'relay-1': { is: 'value', value: { exitCode: 0, stdout, stderr: '' } } } };
    const addresses = { 'relay-1': { public: '198.51.100.7' } };
    expect(() => decide(answers, { addresses })).toThrow('to keep turn_public_addr 10.0.0.1');
    expect(() => decide(answers)).not.toThrow();
  });

  test("mounts the volumes of restund's image, unless the site does", () => {
    const volumes = (more: object) => found(resources(more), 'container')?.volumes;
    const folder = '/etc/restund:/etc/restund:ro';
    const options = ['--volume=/srv/users:/etc/restund.auth'];
    expect(volumes({ options })).toEqual([folder, '/dev/null:/etc/restund.conf:ro']);
    expect(volumes({ server: 'coturn' })).toEqual([folder]);
  });

  test('uses the configured drain timeout', () => {
    const drain = call({ call: 'drain', ...cluster, params: params({ drain: '2h' }), decided: {}, host: 'relay-1' });
    expect(drain).toMatchObject([{ key: 'check that the relay can be drained' }, { params: { timeoutMs: 7_200_000 } }]);
  });
});
