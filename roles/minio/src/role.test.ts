import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { minio } from './role.ts';

const names = ['m-1', 'm-2', 'm-3'];
const program = { version: '1', sha256: 'a'.repeat(64) };
const secret = (name: string) => `\u{E000}secret:${name}\u{E001}`;
const given = {
  release: program,
  client: program,
  root: { user: secret('minio/user'), password: secret('minio/password') },
  buckets: [{ name: 'assets', versioning: true, anonymous: 'download' }, { name: 'plain' }],
  policies: {
    'read-assets': { Statement: [{ Effect: 'Allow', Action: 's3:GetObject', Resource: 'arn:aws:s3:::assets/*' }] },
  },
  users: [{ name: 'reader', password: secret('minio/reader'), policies: ['read-assets', 'diagnostics'] }],
};
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: Object.fromEntries(names.map((name) => [name, {}])),
    use: ({ secret: named }) =>
      void minio.on(names, {
        release: program,
        client: program,
        root: { user: named('minio/user'), password: named('minio/password') },
        users: [{ name: 'reader', password: named('minio/reader') }],
      }),
  }),
);
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: {} }));
const paramsOf = (more: object = {}) =>
  call({ call: 'params', use: 'minio', params: { ...given, ...more } as never }) as Record<string, never>;
const cluster = {
  use: 'minio',
  params: paramsOf(),
  peers,
  record: { founder: 'm-1', formed: true },
  decided: { deployment: 'one' },
};

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: {
    readonly [name: string]: unknown;
    readonly content?: string;
    readonly restartOn?: readonly string[];
  };
}
const resources = (on: string, more: object = {}) =>
  call({ call: 'resources', ...cluster, host: on, ...more }) as unknown as readonly Declared[];
const found = (list: readonly Declared[], id: string) => list.find(({ kind, key }) => `${kind}:${key}` === id)?.params;

describe('minio role', () => {
  test('escapes special characters in settings and rejects newlines', () => {
    const params = paramsOf({ settings: { MINIO_IDENTITY_LDAP_USER_DN_SEARCH_FILTER: String.raw`(cn=a\2a "b")` } });
    expect(found(resources('m-1', { params }), 'file:/etc/minio/shared.env')?.content).toContain(
      String.raw`MINIO_IDENTITY_LDAP_USER_DN_SEARCH_FILTER="(cn=a\\2a \"b\")"`,
    );
    expect(() => paramsOf({ settings: { MINIO_A: 'a\nb' } })).toThrow('a setting must be a single line');
  });

  test('uses plain HTTP everywhere with `tls: false`, which is not a frozen setting', () => {
    const params = paramsOf({ tls: false });
    const plain = resources('m-1', { params });
    expect(plain.filter(({ kind }) => kind === 'certificate')).toEqual([]);
    expect(found(plain, 'file:/etc/minio/pools.yaml')?.content).toMatch(/no-certs.*"http:\/\/m-1:9000\//s);
    expect(JSON.stringify(found(plain, 'file:/etc/minio/mc/config.json'))).not.toContain('https');
    expect(call({ call: 'outputs', ...cluster, params, host: 'm-1' })).toMatchObject({ url: 'http://10.0.0.1:9000' });
    expect(call({ call: 'frozen', ...cluster, params, host: 'm-1' })).toEqual(
      call({ call: 'frozen', ...cluster, host: 'm-1' }),
    );
  });

  test('turns the update check off', () => {
    expect(found(resources('m-1'), 'file:/etc/minio/shared.env')?.content).toContain('MINIO_UPDATE="off"');
  });

  test('checks the drives first, and configures everything before the server starts', () => {
    const ids = resources('m-2').map(({ kind, key }) => `${kind}:${key}`);
    const at = (id: string) => ids.indexOf(id);
    expect(at('assert:the data on the drives matches this MinIO deployment mode')).toBe(1);
    expect(at('assert:each MinIO drive is a separate file system')).toBe(2);
    expect(ids.slice(-5)).toEqual([
      'service:minio',
      'command:record minio in its start guard',
      'file:/etc/minio/declared',
      'file:/etc/minio/started-root',
      'liveSettings:minio',
    ]);
    for (const id of ['hostsEntry:m-3', 'certificate:/etc/minio/certs/public.crt', 'file:/etc/minio/pools.yaml'])
      expect(at(id)).toBeGreaterThan(1);
  });

  test('writes identical shared files on all members, and restarts them together only for those', () => {
    const [{ cluster: shape } = { cluster: undefined }] = (
      call({ call: 'site' }) as unknown as {
        readonly roles: readonly { readonly cluster?: { readonly togetherOn?: readonly string[] } }[];
      }
    ).roles;
    const together = shape?.togetherOn ?? [];
    const compared = (on: string) => together.map((id) => found(resources(on), id));
    expect(compared('m-1')).toEqual(compared('m-3'));
    expect(compared('m-1')).not.toContain(undefined);
    const restartOn = found(resources('m-1'), 'service:minio')?.restartOn ?? [];
    expect(restartOn).toEqual(expect.arrayContaining([...together]));
    expect(restartOn.filter((id) => !together.includes(id))).toEqual([
      'file:/etc/minio/certs/CAs/authority.crt',
      'unit:minio.service',
    ]);
  });

  test('keeps per-server limits in the unit, so that shared files do not change', () => {
    const changed = resources('m-1', { params: paramsOf({ openFiles: 20_000, memory: '2GiB' }) });
    const differing = resources('m-1').filter(
      ({ kind, key, params }) => JSON.stringify(found(changed, `${kind}:${key}`)) !== JSON.stringify(params),
    );
    expect(differing.map(({ kind, key }) => `${kind}:${key}`)).toEqual([
      'unit:minio.service',
      'unit:minio.service.d/00-dns-cache.conf',
      'liveSettings:minio',
    ]);
    expect(found(changed, 'unit:minio.service')?.content).toContain('--memlimit 2147483648\n');
  });

  test('installs the heal timer on one member only', () => {
    const heals = ['m-1', 'm-2', 'm-3'].map((on) => found(resources(on), 'timer:minio-heal'));
    expect(heals).toEqual([expect.objectContaining({ calendar: '*:0/5' }), undefined, undefined]);
  });

  test('requires the drive mounts through a drop-in that causes no restart', () => {
    const boot = 'unit:minio.service.d/rolecall-boot.conf';
    const list = resources('m-1');
    expect(found(list, boot)?.content).toContain('RequiresMountsFor=/var/lib/minio/1 /var/lib/minio/2\n');
    expect(found(list, 'service:minio')?.restartOn).not.toContain(boot);
  });

  test('reloads on certificate renewal and declares the port that serves it', () => {
    const certificate = 'certificate:/etc/minio/certs/public.crt';
    const list = resources('m-1', { params: paramsOf({ port: 9443 }) });
    expect(found(list, certificate)?.ports).toEqual([9443]);
    expect(found(list, 'service:minio')).toMatchObject({
      reloadOn: [certificate],
      reloadCommand: expect.arrayContaining(['--signal=HUP']),
    });
    expect(found(list, 'service:minio')?.restartOn).not.toContain(certificate);
  });

  test('changes the owner of adopted data before writing next to it', () => {
    const ids = (decided: object) => resources('m-1', { decided }).map(({ kind, key }) => `${kind}:${key}`);
    const given = [
      'command:make root the owner of /var/lib/minio',
      'command:make minio the owner of the data in /var/lib/minio/1',
      'command:make minio the owner of the data in /var/lib/minio/2',
    ];
    const all = ids({ deployment: 'one', adopts: ['m-1'] });
    expect(all.slice(all.indexOf(given[0] ?? ''), all.indexOf('directory:/var/lib/minio/1'))).toEqual(given);
    const others = resources('m-1', { decided: { deployment: 'one', adopts: ['m-2'] } });
    for (const id of given) expect(found(others, id)?.argv).toEqual(['true']);
  });

  test('stages the binaries on every host without activating them', () => {
    const staged = call({ call: 'stage', ...cluster, host: 'm-1' }) as unknown as readonly Declared[];
    expect(staged.map(({ kind, key, params }) => [`${kind}:${key}`, params.link])).toEqual([
      ['artifact:/opt/minio', false],
      ['artifact:/opt/mc', false],
      ['user:minio', undefined],
      ['command:check the release and settings with a trial server', undefined],
      ["command:check that the root account's access keys keep working", undefined],
    ]);
    const params = paramsOf({ trialStart: false });
    expect(call({ call: 'stage', ...cluster, params, host: 'm-1' })).toHaveLength(3);
  });

  test('asks the old cluster only while all of it runs, and trusts the remaining servers for the root account', () => {
    const checks = (...running: readonly string[]) => {
      const retires = Object.fromEntries(running.map((name) => [name, ['old.service']]));
      const decided = { deployment: 'one', adopts: names, retires };
      const staged = call({ call: 'stage', ...cluster, decided, host: 'm-1' }) as unknown as readonly Declared[];
      return staged.map(({ key }) => key).join();
    };
    expect(checks(...names)).toMatch(/\/opt\/mc,.*scheme, port and parity/);
    expect(checks('m-2')).not.toMatch(/parity|access keys/);
  });

  test('checks the quorum before stopping a member of a formed cluster', () => {
    const acts = (more: object = {}) => call({ call: 'drain', ...cluster, host: 'm-1', ...more }) as readonly unknown[];
    expect(acts().at(-1)).toMatchObject({ kind: 'command', params: { argv: [expect.anything(), 'may-stop'] } });
    expect(acts({ record: { founder: 'm-1', formed: false } })).toEqual([]);
    expect(acts({ peers: peers.slice(0, 1) })).toEqual([]);
  });

  test('heals before stopping a member only if the parity cannot cover two hosts', () => {
    const tasks = (hosts: readonly object[], more: object = {}) =>
      (
        call({
          call: 'drain',
          ...cluster,
          peers: hosts,
          params: paramsOf(more),
          host: 'm-1',
        } as never) as unknown as readonly {
          readonly params: { readonly argv: readonly string[] };
        }[]
      ).map(({ params }) => params.argv.slice(1).join(' '));
    expect(tasks(peers)).toEqual(['heal always', 'may-stop']);
    const four = [...peers, { ...peers[0], name: 'm-4', address: '10.0.0.4' }];
    expect(tasks(four)).toEqual(['may-stop']);
    expect(tasks(four, { parity: 3 })).toEqual(['heal always', 'may-stop']);
    expect(tasks(four, { settings: { MINIO_STORAGE_CLASS_STANDARD: 'EC:3' } })).toEqual(['heal always', 'may-stop']);
    expect(() => tasks(four, { settings: { MINIO_STORAGE_CLASS_STANDARD: 'EC:1' } })).toThrow(
      'only tolerates the loss of 1',
    );
  });

  test('freezes the drives, set sizes and parity', () => {
    expect(call({ call: 'frozen', ...cluster, host: 'm-1' })).toEqual({
      'drives of pool 1': ['1', '2'].flatMap((drive) =>
        names.map((name) => `https://${name}:9000/var/lib/minio/${drive}`),
      ),
      'set size of pool 1': 6,
      parity: 3,
    });
  });

  test('keeps passwords out of commands and units, in files that only root and the server can read', () => {
    const list = resources('m-1');
    const holding = list.filter(({ params }) => JSON.stringify(params).includes('secret:'));
    expect(holding.map(({ key }) => key).sort()).toEqual([
      '/etc/minio/mc/config.json',
      '/etc/minio/root-password',
      '/etc/minio/root-user',
      '/etc/minio/started-root',
    ]);
    for (const { params } of holding) expect(params).toMatchObject({ owner: 'root', group: 'minio', mode: 0o640 });
    const jobs = call({ call: 'jobs', ...cluster, host: 'm-1' }) as unknown as readonly {
      readonly done: { readonly argv: readonly string[] };
      readonly run: readonly { readonly params: { readonly argv: readonly string[]; readonly environment: object } }[];
    }[];
    for (const { done, run } of jobs)
      expect(JSON.stringify([done, run.map(({ params }) => params.argv)])).not.toContain('secret:');
  });

  test('checks buckets, policies and users on every apply, and grants after both', () => {
    const jobs = call({ call: 'jobs', ...cluster, host: 'm-1' }) as unknown as readonly {
      readonly job: string;
      readonly form: string;
      readonly after: readonly string[];
      readonly run: readonly { readonly params: { readonly argv: readonly string[] } }[];
    }[];
    expect(jobs.map(({ job, form, after }) => [job, form, after])).toEqual([
      ['bucket-assets', 'check', []],
      ['bucket-plain', 'check', []],
      ['policy-read-assets', 'check', []],
      ['user-reader', 'check', []],
      ['grant-reader', 'check', ['user-reader', 'policy-read-assets']],
      ['healed', 'check', []],
    ]);
    expect(jobs[0]?.run[0]?.params.argv.slice(1)).toEqual(['bucket', 'assets', 'on', 'download']);
    expect(jobs[1]?.run[0]?.params.argv.slice(1)).toEqual(['bucket', 'plain', '-', '-']);
  });

  test('allows drives on the system disk only if configured', () => {
    const trial = resources('m-1', { params: paramsOf({ onSystemDisk: true }) });
    expect(found(trial, 'assert:each MinIO drive is a separate file system')).toBeUndefined();
    expect(found(trial, 'unit:minio.service')?.content).toContain('MINIO_CI_CD=1');
    expect(found(resources('m-1'), 'unit:minio.service')?.content).not.toContain('MINIO_CI_CD');
    expect(found(trial, 'directory:/var/lib/minio')).toBeDefined();
  });
});
