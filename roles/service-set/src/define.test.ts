import { ask, defineSite, z } from '@rolecall/roles';
import { evaluate, testRole } from '@rolecall/roles/testing';
import { defineServiceSet, type SetParams } from './define.ts';

const defineApp = (front = {}, overrides = {}) =>
  defineServiceSet({
    name: 'app',
    program: 'bin/app',
    settings: z.object({ level: z.string() }),
    services: { front: { ports: { http: 80 }, ...front }, store: { hasKey: true } },
    configFile: 'app.json',
    config: ({ own, address, services, settings }) => JSON.stringify({ address, services, ...settings, own }),
    words: ({ configFile, services }) => ['--config', configFile, ...services],
    ...overrides,
  });
const release = { version: '1', sha256: '0'.repeat(64) };

interface Declared {
  readonly kind: string;
  readonly key: string;
  // biome-ignore lint/suspicious/noExplicitAny: a manifest is whatever Kubernetes takes
  readonly params: any;
}

/** Returns the resources of host `a` for the given parameters. */
function resources(given: object, hosts: readonly string[] = ['a'], app = defineApp()): readonly Declared[] {
  const call = evaluate(
    defineSite({
      name: 'test',
      hosts: Object.fromEntries(hosts.map((name) => [name, {}])),
      use: ({ secret }) => {
        const keys = { store: secret('app/store') };
        app.on(hosts, { release, settings: { level: 'info' }, keys, ...given } as unknown as SetParams<
          { level: string },
          'front' | 'store'
        >);
      },
    }),
  );
  const site = call({ call: 'site' } as never) as never as { uses: { use: string; role: string; params: object }[] };
  const [use] = site.uses;
  const params = call({ call: 'params', use: 'app', params: use?.params } as never);
  const peers = hosts.map((name, i) => ({ name, address: `10.0.0.${i + 1}`, labels: {}, facts: {} }));
  const context = { use: 'app', params, peers, record: null };
  const decided = use?.role === 'app' ? call({ call: 'decide', ...context, decided: {}, answers: {} } as never) : {};
  return call({ call: 'resources', ...context, decided, host: 'a' } as never) as never;
}
const find = (list: readonly Declared[], key: RegExp): Declared | undefined =>
  list.find((resource) => key.test(resource.key));

test("runs a host's services in one process, each with its own namespace, directory and key", () => {
  const list = resources({ mode: 'scaled', place: { front: ['a', 'b'], store: ['b'] } }, ['a', 'b']);
  expect(JSON.parse(find(list, /app.json/)?.params.content)).toMatchObject({
    address: '10.0.0.1',
    services: ['front'],
    level: 'info',
    own: { store: { space: 'app_store', folder: '/var/lib/app/store', key: expect.stringContaining('app/store') } },
  });
  expect(find(list, /^app.service$/)?.params.content).toContain(
    'ExecStart="/opt/app/current/bin/app" "--config" "/etc/app/app.json" "front"\n',
  );
  expect(find(list, /^\/var\/lib\/app\/store/)).toBeUndefined();
});

test('announces that the ports of a service close on the host that it leaves', () => {
  const content = JSON.stringify({ mode: 'scaled', placement: { front: ['a', 'b'], store: ['b'] } });
  const host = { answers: { applied: { is: 'value', value: { content } } } } as const;
  const given = { mode: 'scaled', place: { front: ['a'], store: ['b'] }, release, settings: { level: 'info' } };
  const tested = testRole(
    (hosts, { secret }) => defineApp().on(hosts, { ...given, keys: { store: secret('app/store') } } as never),
    { a: host, b: host },
  );
  expect(['a', 'b'].map((name) => tested.resource('service', 'app', name).mayStop)).toEqual([undefined, ['tcp/80']]);
});

test('gives each service its own pods in Kubernetes, and renames the Secret when the configuration changes', () => {
  const resourcesAt = (level: string) =>
    resources({ mode: 'kubernetes', image: 'app:1', release: undefined, settings: { level } });
  const manifests = resourcesAt('info').map(({ params }) => params.manifest);
  expect(manifests.map(({ kind, metadata }) => `${kind} ${metadata.name.replace(/-[0-9a-f]{8}$/, '')}`)).toEqual([
    ...['Namespace app', 'Secret app-front', 'Service app-front', 'Deployment app-front'],
    ...['Secret app-store', 'Deployment app-store'],
  ]);
  const [, secret, , deployment] = manifests;
  const { volumes, containers } = deployment.spec.template.spec;
  expect(volumes[0].secret.secretName).toBe(secret.metadata.name);
  expect(containers[0].args).toEqual(['--config', '/etc/app/app.json', 'front']);
  expect(resourcesAt('debug')[1]?.params.manifest.metadata.name).not.toBe(secret.metadata.name);
});

describe('readiness in Kubernetes', () => {
  const inCluster = (front = {}, overrides = {}) =>
    resources({ mode: 'kubernetes', image: 'app:1', release: undefined }, ['a'], defineApp(front, overrides));
  const httpGet = { path: '/ready', port: 'http' };

  test.each([
    [undefined, { tcpSocket: { port: 'http' }, periodSeconds: 2 }],
    [{ httpGet }, { httpGet, periodSeconds: 2 }],
    [
      { httpGet, periodSeconds: 9 },
      { httpGet, periodSeconds: 9 },
    ],
  ])('turns the readinessProbe %j into %j', (readinessProbe, expected) => {
    const probes = inCluster({ readinessProbe })
      .filter(({ params }) => params.manifest.kind === 'Deployment')
      .map(({ params }) => params.manifest.spec.template.spec.containers[0].readinessProbe);
    expect(probes).toEqual([expected, undefined]);
  });

  test('warns about a probe that no readinessProbe replaces', () => {
    const probe = () => ask.tcp(80);
    const given = { mode: 'kubernetes', image: 'app:1', settings: { level: 'info' } };
    const warningsOf = (front: object) =>
      testRole((hosts, { secret }) =>
        defineApp(front, { probe }).on(hosts, { ...given, keys: { store: secret('app/store') } } as never),
      ).warnings();
    expect(warningsOf({})).toMatchObject([{ code: 'no_readiness_probe' }]);
    expect(warningsOf({ readinessProbe: { httpGet } })).toEqual([]);
  });
});

test.each<[string, object, RegExp]>([
  ['a key that is missing', { mode: 'single', keys: {} }, /has no entry for store: set it to secret\('app\/store'\)/],
  ['another mode', { mode: 'cluster' }, /must be single, ha, scaled or kubernetes/],
])('rejects %s', (_, given, message) => {
  expect(() => resources(given)).toThrow(message);
});

test('rejects a definition without services', () => {
  const empty = { name: 'app', program: 'app', settings: z.object({}), services: {}, configFile: 'x' } as const;
  expect(() => defineServiceSet({ ...empty, config: () => '', words: () => [] })).toThrow(
    /must declare at least one service/,
  );
});
