import { FakeHost, type Given } from '@rolecall/roles/testing';
import { provider } from './provider.ts';
import { release } from './resource.ts';

const params = release.params.parse({ name: 'web', namespace: 'shop', chart: '/opt/web', version: '1.0.0' });
const HELM = ['helm', `--kubeconfig=${params.kubeconfig}`];
const KUBECTL = ['kubectl', `--kubeconfig=${params.kubeconfig}`, '--cache-dir=/run/rolecall-kubectl'];
const quota = (cpu: string, namespace?: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'a', namespace },
    spec: { hard: { cpu } },
  });
const secret = (fields: object): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', namespace: 'shop' }, ...fields });

test.each<[string, NonNullable<Given['commands']>, readonly string[]]>([
  ['normalised by the server', [], []],
  [
    'edited',
    [{ argv: [...KUBECTL, 'get', '…'], stdout: quota('2', 'shop') }],
    ['ResourceQuota/shop/a was changed outside Helm, including spec.hard.cpu [code: changed_outside_helm]'],
  ],
  [
    'a Secret with an unset value',
    [
      { argv: [...KUBECTL, 'patch', '…'], stdout: secret({ stringData: { token: null } }) },
      { argv: [...KUBECTL, 'get', '…'], stdout: secret({ data: { token: '' } }) },
      { argv: [...KUBECTL, 'apply', '…'], stdout: secret({ data: { token: btoa('null') } }) },
    ],
    [],
  ],
  [
    'deleted',
    [{ argv: [...KUBECTL, 'get', '…'] }],
    ['ResourceQuota a was deleted outside Helm [code: changed_outside_helm]'],
  ],
  [
    'unreadable',
    [{ argv: ['kubectl', '…'], exitCode: 127 }],
    ['its objects could not be checked for changes: kubectl is not installed [code: check_skipped]'],
  ],
])('a plan checks an object of a release that is %s', async (_, overrides, expected) => {
  const listed = [{ name: 'web', namespace: 'shop', status: 'deployed', chart: 'web-1.0.0' }];
  const commands = [
    ...overrides,
    { argv: ['helm', 'version', '…'], stdout: 'v3.19.5' },
    { argv: [...HELM, 'list', '…'], stdout: JSON.stringify(listed) },
    { argv: [...HELM, 'get', 'values', '…'], stdout: 'null' },
    { argv: [...HELM, 'get', 'manifest', '…'], stdout: quota('1000m') },
    { argv: [...KUBECTL, 'patch', '…'], stdout: quota('1000m') },
    { argv: [...KUBECTL, '…'], stdout: quota('1', 'shop') },
  ];
  const host = Object.assign(new FakeHost({ files: { [params.kubeconfig]: '' }, commands }), { isPlan: true as const });
  const [found] = await provider.read(host, [params]);
  const state = found?.is === 'present' ? found.state : undefined;
  expect(state).toMatchObject({ status: 'deployed' });
  expect(provider.warnings?.(params, state)).toEqual(expected);
});
