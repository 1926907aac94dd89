import { converge, FakeHost, type Given } from '@rolecall/roles/testing';
import type { JsonObject } from './kinds/object/manifest.ts';
import { provider } from './kinds/object/provider.ts';
import { object } from './kinds/object/resource.ts';

const KUBECTL = ['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', '--cache-dir=/run/rolecall-kubectl'];
const HOST = { '/etc/kubernetes/admin.conf': 'a cluster', '/etc/machine-id': 'one' };

/** Builds a fake kubectl result for one verb. */
const kubectl = (verb: string, more: Omit<NonNullable<Given['commands']>[number], 'argv'> = {}) => ({
  argv: [...KUBECTL, verb, '…'],
  ...more,
});
const config = (name: string, data: JsonObject): JsonObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'shop' },
  data,
});
const list = (...items: readonly JsonObject[]): string => JSON.stringify({ kind: 'List', apiVersion: 'v1', items });
const paramsFor = (manifest: JsonObject, more: object = {}) => object.params.parse({ manifest, ...more });
/** Returns the verb and the object names of each kubectl call. */
const ran = (host: FakeHost): readonly string[] =>
  host.commands.map(({ argv, input }) => {
    const { items } = JSON.parse(input ?? '{}') as { readonly items: readonly { readonly metadata: JsonObject }[] };
    return `${argv[KUBECTL.length]} ${items.map(({ metadata }) => metadata.name).join(' ')}`;
  });

describe('kubernetes.object', () => {
  test('applies missing objects in one call, and changes nothing the second time', async () => {
    const [first, two] = [config('one', { a: '1' }), config('two', { a: '2' })];
    const host = new FakeHost({
      files: HOST,
      commands: [
        kubectl('get', { when: { applied: null } }),
        kubectl('get', { stdout: list(first, two) }),
        { argv: [...KUBECTL, 'apply', '--server-side', '--dry-run=server', '…'], stdout: list(first, two) },
        kubectl('apply', { marks: { applied: 'yes' } }),
      ],
    });
    const all = [paramsFor(first), paramsFor(two)];
    expect(await converge(provider, host, all)).toMatchObject({ is: 'settled' });
    expect(ran(host)).toEqual(['apply one two']);
    host.forget();
    expect(await converge(provider, host, all)).toEqual({ is: 'settled', differing: [] });
    expect(host.commands).toEqual([]);
  });

  test('reads absent without a kubeconfig, and unknown if the cluster is unreachable', async () => {
    const params = [paramsFor(config('one', {}))];
    expect(await provider.read(new FakeHost(), params)).toEqual([
      { is: 'absent', assumedBecause: '/etc/kubernetes/admin.conf is missing' },
    ]);
    const stderr = 'The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?';
    const host = new FakeHost({ files: HOST, commands: [kubectl('get', { exitCode: 1, stderr })] });
    expect(await provider.read(host, params)).toEqual([
      { is: 'unknown', reason: expect.stringContaining(`the cluster did not respond: ${stderr} Check that`) },
    ]);
  });

  test('plans with an unknown state and a warning if kubectl is not installed', async () => {
    const change = { params: paramsFor(config('one', {})), found: { is: 'absent' } } as const;
    const state = { 'state unknown': 'kubectl is not installed' };
    const missing = { exitCode: 127, stderr: 'kubectl: no such program' };
    const host = new FakeHost({ files: HOST, commands: [kubectl('get', missing), kubectl('apply', missing)] });
    expect(await provider.read(host, [change.params])).toEqual([{ is: 'present', state }]);
    expect(provider.warnings?.(change.params, state)).toEqual([expect.stringContaining('kubectl is not installed')]);
    await expect(provider.foresee?.(host, change, new Map())).resolves.toBeUndefined();
    await expect(provider.write(host, [change])).rejects.toMatchObject({
      hint: expect.stringMatching(/^Declare kubectl/),
    });
  });

  test('fails to remove or snapshot an object if kubectl is not installed', async () => {
    const params = paramsFor(config('one', {}));
    const host = new FakeHost({ files: HOST, commands: [kubectl('get', { exitCode: 127 })] });
    await expect(provider.remove(host, params)).rejects.toMatchObject({ code: 'kubectl_missing' });
    await expect(provider.capture?.(host, params)).rejects.toMatchObject({ code: 'kubectl_missing' });
  });

  test('reports a field conflict in both plan and apply', async () => {
    const stderr = [
      'error: Apply failed with 1 conflict: conflict with "kubectl-edit" using v1: .data.a',
      'Please review the fields above--they currently have other managers. Here',
      'are the ways you can resolve this warning:',
    ];
    const host = new FakeHost({ files: HOST, commands: [kubectl('apply', { exitCode: 1, stderr })] });
    const change = { params: paramsFor(config('one', { a: '1' })), found: { is: 'absent' } } as const;
    const conflict = 'Apply failed with 1 conflict: conflict with "kubectl-edit" using v1: .data.a';
    await expect(provider.foresee?.(host, change, new Map())).rejects.toThrow(`the server rejected it: ${conflict}`);
    await expect(provider.write(host, [change])).rejects.toMatchObject({
      message: `ConfigMap/shop/one could not be applied: ${conflict}`,
      lastLines: [stderr[0]],
      hint: expect.stringContaining('`force: true`'),
    });
  });

  test('does not warn about a namespace that an earlier object may create', async () => {
    const stderr = 'Error from server (NotFound): namespaces "shop" not found';
    const host = new FakeHost({ files: HOST, commands: [kubectl('apply', { exitCode: 1, stderr })] });
    const change = { params: paramsFor(config('one', {})), found: { is: 'absent' } } as const;
    await expect(provider.foresee?.(host, change, new Map())).resolves.toBeUndefined();
  });

  test("redacts Secret values from the server's error", async () => {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, stringData: { a: 'geheim' } };
    const stderr = 'Error from server (BadRequest): error found in ...|ata":{"a":"Z2VoZWlt"},"|... or geheim';
    const host = new FakeHost({ files: HOST, commands: [kubectl('apply', { exitCode: 1, stderr })] });
    await expect(provider.write(host, [{ params: paramsFor(secret), found: { is: 'absent' } }])).rejects.toMatchObject({
      message: expect.not.stringMatching(/geheim|Z2VoZWlt/),
      lastLines: [expect.not.stringMatching(/geheim|Z2VoZWlt/)],
    });
    expect(host.commands[0]?.argv.join(' ')).not.toMatch(/geheim|Z2VoZWlt/);
  });

  test('waits for a Job and reports its logs if it fails', async () => {
    const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate', namespace: 'shop' } };
    const selector = { selector: { matchLabels: { job: '1' } } };
    const failed = { conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] };
    const pod = { metadata: { name: 'migrate-x' }, status: { containerStatuses: [{ state: { terminated: {} } }] } };
    const inShop = [...KUBECTL, '--namespace=shop'];
    const host = new FakeHost({
      files: HOST,
      commands: [
        { ...kubectl('apply'), later: [{ afterMs: 2_000, marks: { failed: 'yes' } }] },
        kubectl('get', { when: { failed: null }, stdout: JSON.stringify({ ...job, spec: selector }) }),
        kubectl('get', { stdout: JSON.stringify({ ...job, spec: selector, status: failed }) }),
        { argv: [...inShop, 'get', 'pods', '…'], stdout: list(pod) },
        { argv: [...inShop, 'get', 'events', '…'], stdout: list() },
        { argv: [...inShop, 'logs', '--selector=job=1', '…'], stdout: 'applied 41\nno such table\n' },
      ],
    });
    const written = provider.write(host, [{ params: paramsFor(job), found: { is: 'absent' } }]);
    await expect(written).rejects.toMatchObject({
      message: 'batch/Job/shop/migrate failed: BackoffLimitExceeded',
      lastLines: ['applied 41', 'no such table'],
      hint: expect.stringContaining('delete job migrate'),
    });
  });

  test('deletes an object that may hold data only with `always`', async () => {
    const namespace = paramsFor({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
    const existing = list({ ...config('shop', {}), kind: 'Namespace', metadata: { name: 'shop' } });
    const host = new FakeHost({ files: HOST, commands: [kubectl('get', { stdout: existing }), kubectl('delete')] });
    const { holdsData } = provider;
    const holds = typeof holdsData === 'function' ? holdsData : () => holdsData;
    expect([holds(namespace), holds(paramsFor(config('one', {})))]).toEqual([true, false]);
    await expect(provider.remove(host, namespace)).rejects.toThrow('Namespace/shop may hold data');
    await provider.remove(host, namespace, { always: true });
    expect(ran(host)).toEqual(['delete shop']);
  });

  test('deletes in batches, waits for the pods of workloads, and skips objects of other hosts', async () => {
    const deployment = { ...config('web', {}), apiVersion: 'apps/v1', kind: 'Deployment' };
    const taken = config('taken', {});
    const metadata = { ...(taken.metadata as JsonObject), annotations: { 'rolecall/declared-on': 'another host' } };
    const [first, two] = [config('one', {}), config('two', {})];
    const all = [first, taken, two, config('gone', {}), deployment];
    const live = list(first, two, deployment, { ...taken, metadata });
    const host = new FakeHost({ files: HOST, commands: [kubectl('get', { stdout: live }), kubectl('delete')] });
    const params = all.map((manifest) => paramsFor(manifest));
    await provider.removeTogether?.(host, params, { always: false });
    expect(ran(host)).toEqual(['delete one two', 'delete web']);
    expect(host.commands.map(({ argv }) => argv.find((word) => word.startsWith('--cascade')))).toEqual([
      '--cascade=background',
      '--cascade=foreground',
    ]);
  });

  test('deletes the other objects and names the one that cannot be deleted', async () => {
    const [one, two] = [config('one', {}), config('two', {})];
    const refused = { exitCode: 1, stderr: 'Error from server (Forbidden): configmaps "two" is forbidden' };
    const host = new FakeHost({
      files: HOST,
      commands: [
        kubectl('get', { stdout: list(one, two) }),
        kubectl('delete', { when: { call: null }, marks: { call: 'both' }, ...refused }),
        kubectl('delete', { when: { call: 'both' }, marks: { call: 'one' } }),
        kubectl('delete', { when: { call: 'one' }, ...refused }),
      ],
    });
    const [first, second] = [paramsFor(one), paramsFor(two)];
    await expect(provider.removeTogether?.(host, [first, second], { always: false })).rejects.toMatchObject({
      message: `ConfigMap/shop/two could not be deleted: ${refused.stderr}`,
      concerns: [second],
    });
    expect(ran(host)).toEqual(['delete one two', 'delete one', 'delete two']);
  });

  test.each([
    ['a lower-case kind', { kind: 'service' }, 'expected a Kubernetes kind'],
    ['an API without a version', { apiVersion: 'apps' }, 'expected an API version'],
    ['an object without a name', { metadata: {} }, ''],
    ['an invalid namespace', { metadata: { name: 'x', namespace: 'Shop' } }, 'a namespace may only contain'],
  ])('rejects %s', (_, invalid, message) => {
    const result = object.params.safeParse({ manifest: { ...config('x', {}), ...invalid } });
    expect(result.success).toBe(false);
    expect(String(result.error)).toContain(message);
  });
});

test('warns about a Job that would run again after the cluster deletes it', () => {
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate', namespace: 'shop' } };
  const warnings = (spec: JsonObject) => provider.warnings?.(paramsFor({ ...job, spec }), undefined);
  expect(warnings({ ttlSecondsAfterFinished: 0 })).toEqual([expect.stringContaining('runs it again')]);
  expect(warnings({})).toEqual([]);
});

test.each([
  [true, {}, expect.stringContaining('`force`')],
  [true, undefined, undefined],
  [false, {}, undefined],
])('a rollback warns only after a forced update (force: %s, state: %j)', async (force, state, expected) => {
  const params = paramsFor(config('one', {}), { force });
  expect(await provider.unsaved?.(new FakeHost(), { params, state, going: false })).toEqual(expected);
});
