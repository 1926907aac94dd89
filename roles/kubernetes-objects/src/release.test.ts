import { converge, FakeHost, type Given } from '@rolecall/roles/testing';
import { provider } from './kinds/release/provider.ts';
import { release } from './kinds/release/resource.ts';

const HELM = ['helm', '--kubeconfig=/etc/kubernetes/admin.conf'];
const VERSION = ['helm', 'version', '…'];
const FILES = { '/etc/kubernetes/admin.conf': 'a cluster' };
const params = release.params.parse({
  name: 'web',
  namespace: 'shop',
  chart: '/opt/charts/web',
  version: '1.4.0',
  values: { replicas: 3, database: { password: 'geheim' } },
});
const listed = (version: string, status = 'deployed'): string =>
  JSON.stringify([{ name: 'web', namespace: 'shop', status, chart: `web-${version}` }]);
const hostWith = (...commands: NonNullable<Given['commands']>): FakeHost =>
  new FakeHost({ files: FILES, commands: [...commands, { argv: VERSION, stdout: 'v3.19.5' }] });
const withoutHelm = (): FakeHost => hostWith({ argv: ['helm', '…'], exitCode: 127, stderr: 'helm: no such program' });
const ran = (host: FakeHost): readonly string[] => host.commands.map(({ argv }) => argv.slice(2, 5).join(' '));

describe('kubernetes.release', () => {
  test('installs once, passing values only on stdin', async () => {
    const host = hostWith(
      { argv: [...HELM, 'list', '…'], when: { installed: null }, stdout: '[]' },
      { argv: [...HELM, 'list', '…'], stdout: listed('1.4.0') },
      { argv: [...HELM, 'get', 'values', '…'], stdout: JSON.stringify(params.values) },
      { argv: [...HELM, 'upgrade', '…'], marks: { installed: 'yes' } },
    );
    expect(await converge(provider, host, [params])).toMatchObject({ is: 'settled' });
    expect(ran(host)).toEqual(['upgrade --install web']);
    expect(host.commands[0]?.argv.join(' ')).not.toContain('geheim');
    expect(JSON.parse(host.commands[0]?.input ?? '')).toEqual(params.values);
    host.forget();
    expect(await converge(provider, host, [params])).toEqual({ is: 'settled', differing: [] });
    expect(host.commands).toEqual([]);
  });

  test('plans with an unknown state and a warning if helm is not installed', async () => {
    const state = { 'state unknown': 'helm is not installed' };
    expect(await provider.read(withoutHelm(), [params])).toEqual([{ is: 'present', state }]);
    expect(provider.warnings?.(params, state)).toEqual([expect.stringContaining('helm is not installed')]);
  });

  test('fails to install, remove or snapshot a release if helm is not installed', async () => {
    const host = withoutHelm();
    const missing = { code: 'helm_missing' };
    await expect(provider.write(host, [{ params, found: { is: 'absent' } }])).rejects.toMatchObject(missing);
    await expect(provider.remove(host, params)).rejects.toMatchObject(missing);
    await expect(provider.capture?.(host, params)).rejects.toMatchObject(missing);
  });

  test.each([
    { version: 'v3.16.0', list: ['--all'], flags: ['--atomic', '--hide-notes'] },
    { version: 'v4.2.0', list: [], flags: ['--rollback-on-failure', '--hide-notes'] },
  ])('uses only flags that Helm $version accepts', async ({ version, list, flags }) => {
    const host = hostWith(
      { argv: VERSION, stdout: version },
      { argv: [...HELM, 'list', '--all-namespaces', ...list, '--max=0', '--output=json'], stdout: '[]' },
      { argv: [...HELM, 'upgrade', '…'] },
    );
    expect(await provider.read(host, [params])).toEqual([{ is: 'absent' }]);
    await provider.write(host, [{ params, found: { is: 'absent' } }]);
    expect(host.commands[0]?.argv.filter((arg) => /^--(atomic|rollback|hide)/.test(arg))).toEqual(flags);
  });

  test.each(['v3.15.4', 'v3.14+unreleased', 'v2.17.0', '<no value>'])(
    'refuses to plan with Helm %s',
    async (version) => {
      const reason = `Helm version "${version}" is not supported. Install Helm 3.16 or later on this host first.`;
      const host = hostWith({ argv: VERSION, stdout: version });
      expect(await provider.read(host, [params])).toEqual([{ is: 'unknown', reason }]);
    },
  );

  test('reads the version, the values, and values that are no longer declared', async () => {
    const host = hostWith(
      { argv: [...HELM, 'list', '…'], stdout: listed('1.3.0', 'failed') },
      { argv: [...HELM, 'get', 'values', '…'], stdout: '{"replicas":2,"debug":true}' },
    );
    const state = { version: 'web-1.3.0', status: 'failed', 'values.replicas': 2, 'also set': ['values.debug'] };
    expect(await provider.read(host, [params])).toMatchObject([{ is: 'present', state }]);
  });

  test('upgrades once if the chart changes but keeps its version', async () => {
    const history = (chart: string) => JSON.stringify([{ revision: 1, description: `of the chart sha256:${chart}` }]);
    const [old, next] = ['a'.repeat(64), 'b'.repeat(64)];
    const host = hostWith(
      { argv: [...HELM, 'list', '…'], stdout: listed('1.4.0') },
      { argv: [...HELM, 'get', 'values', '…'], stdout: JSON.stringify(params.values) },
      { argv: [...HELM, 'history', '…'], when: { upgraded: null }, stdout: history(old) },
      { argv: [...HELM, 'history', '…'], stdout: history(next) },
      { argv: [...HELM, 'upgrade', '…'], marks: { upgraded: 'yes' } },
    );
    expect(await converge(provider, host, [{ ...params, digest: old }])).toEqual({ is: 'settled', differing: [] });
    const changed = await converge(provider, host, [{ ...params, digest: next }]);
    expect(changed).toEqual({ is: 'settled', differing: [expect.anything()] });
    expect(host.commands[0]?.argv).toContain(`--description=of the chart sha256:${next}`);
  });

  test('follows rollbacks to the revision that they restored', async () => {
    const history = [
      { revision: 1, description: 'Install complete' },
      { revision: 2, description: 'Upgrade complete' },
      { revision: 3, description: 'Rollback to 1' },
      { revision: 4, description: 'Rollback to 3' },
    ];
    const host = hostWith(
      { argv: [...HELM, 'list', '…'], stdout: listed('1.3.0') },
      { argv: [...HELM, 'history', '…'], stdout: JSON.stringify(history) },
      { argv: [...HELM, 'rollback', 'web', '2', '…'] },
    );
    expect(await provider.capture?.(host, params)).toEqual({ state: { revision: 1 } });
    await provider.restore?.(host, params, { state: { revision: 1 } });
    expect(host.commands).toEqual([]);
    await provider.restore?.(host, params, { state: { revision: 2 } });
    expect(ran(host)).toEqual(['rollback web 2']);
  });

  test("reports Helm's error and the cluster's events if an upgrade fails", async () => {
    const stderr = 'Error: UPGRADE FAILED: release web failed, and has been rolled back due to atomic being set';
    const events = { items: [{ reason: 'Failed', message: 'no such image' }] };
    const host = hostWith(
      { argv: [...HELM, 'upgrade', '…'], exitCode: 1, stderr },
      { argv: ['kubectl', '…'], stdout: JSON.stringify(events) },
    );
    await expect(provider.write(host, [{ params, found: { is: 'absent' } }])).rejects.toMatchObject({
      message: `the release shop/web could not be installed or upgraded: ${stderr.slice('Error: '.length)}`,
      lastLines: [stderr, 'Failed: no such image'],
    });
  });

  test('lists the claims that a removal would delete', async () => {
    const claim = (name: string, policy = 'delete') => ({
      metadata: { name, annotations: { 'meta.helm.sh/release-name': 'web', 'helm.sh/resource-policy': policy } },
    });
    const other = { metadata: { name: 'other', annotations: { 'meta.helm.sh/release-name': 'shop' } } };
    const items = [claim('uploads'), claim('kept', 'keep'), other];
    const host = hostWith({ argv: ['kubectl', '…'], stdout: JSON.stringify({ items }) });
    expect(await provider.affects?.(host, { params, state: {}, going: true })).toEqual([
      'the PersistentVolumeClaim uploads and its data will also be deleted [code: deletes_volume_claim]',
    ]);
    expect(await provider.affects?.(host, { params, state: {}, going: false })).toEqual([]);
  });
});

test('a release is only assumed to be absent without a kubeconfig', async () => {
  expect(await provider.read(new FakeHost(), [params])).toEqual([
    { is: 'absent', assumedBecause: '/etc/kubernetes/admin.conf is missing' },
  ]);
});
