import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { minio } from '../role.ts';

const program = { version: '1', sha256: 'a'.repeat(64) };
const SELECTED = { from: '20300101-000000-timer', 'part-1': 'm-1' };

function siteWith(more: object) {
  const evaluated = evaluate(
    defineSite({
      name: 'test',
      hosts: { 'm-1': {} },
      backups: { repository: { type: 'directory', path: '/mnt/backups' } },
      use: ({ secret }) =>
        void minio.on(['m-1'], {
          release: program,
          client: program,
          root: { user: secret('user'), password: secret('password') },
          users: [{ name: 'app', password: secret('app') }],
          ...more,
        }),
    }),
  );
  const { uses } = evaluated({ call: 'site' }) as { uses: { params: never }[] };
  const params = evaluated({ call: 'params', use: 'minio', params: uses[0]?.params ?? {} }) as object;
  const peers = [{ name: 'm-1', address: '10.0.0.1', labels: {}, facts: {} }];
  const call = (details: object) =>
    evaluated({ use: 'minio', params, peers, record: null, decided: {}, ...details } as never);
  const recipe = (name: string, given: object, changes = {}) => {
    const wish = { recipe: name, use: 'minio', host: null, to: null, given, ticket: 'a-ticket', former: 'none' };
    return call({ call: 'recipe', wish, ...changes }) as { steps: { name: string; ask: { argv: string[] } }[] };
  };
  return { params, call, recipe };
}

test.each([
  ['assets/a/b', true],
  ['.minio.sys/config/iam/users/ap/identity.json', true],
  ['.minio.sys/config/iam/service-accounts/robot/identity.json', true],
  ['.minio.sys/config/iam/users/app/identity.json', false],
  ['.minio.sys/buckets/assets/.metadata.bin', false],
])('a restore counts %s as existing data: %s', (path, isData) => {
  using drive = mkdtempDisposableSync(`${tmpdir()}/rolecall-minio-`);
  mkdirSync(`${drive.path}/${path}`, { recursive: true });
  writeFileSync(`${drive.path}/${path}/xl.meta`, '');
  const { steps } = siteWith({ drives: [`${drive.path}/absent`, drive.path] }).recipe('restore', SELECTED);
  const [shell = '', ...args] = steps[0]?.ask.argv ?? [];
  expect(execFileSync(shell, args).length > 0).toBe(isData);
});

test("refuses to use the controller's disk", () => {
  const { recipe } = siteWith({});
  expect(() => recipe('backup', { to: 'controller' })).toThrow('set a `repository`');
  expect(() => recipe('restore', { from: 'a'.repeat(64) })).toThrow('only be restored from a repository');
});

test("a drill needs neither the cluster's drives nor its notification targets", () => {
  const settings = {
    MINIO_NOTIFY_KAFKA_BROKERS: 'kafka',
    MINIO_STORAGE_CLASS_STANDARD: 'EC:4',
    MINIO_SITE_REGION: 'eu',
  };
  const { call, params, recipe } = siteWith({ parity: 4, setSize: 8, drives: ['/srv/1', '/srv/2'], settings });
  const drilled = { params: { ...params, ...(call({ call: 'drillParams' }) as object) } };
  const resources = JSON.stringify(call({ call: 'resources', host: 'm-1', ...drilled }));
  expect(resources).toContain('MINIO_SITE_REGION');
  expect(resources).not.toMatch(/KAFKA_BROKERS|\/srv\/1/);
  expect(recipe('drill', SELECTED, drilled).steps.at(-1)?.name).toBe(`drill-load-${SELECTED.from}`);
});
