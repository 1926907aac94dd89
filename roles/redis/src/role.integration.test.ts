import { spawnSync } from 'node:child_process';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { redis } from './role.ts';

const call = evaluate(
  defineSite({
    name: 'test',
    hosts: { 'db-1': {}, 'db-2': {}, 'db-3': {} },
    use: ({ secret }) => void redis.on(['db-1', 'db-2', 'db-3'], { password: secret('redis/password') }),
  }),
);
const host = (name: string, last: number) => ({ name, address: `10.0.0.${last}`, labels: {}, facts: {} });
const peers = [host('db-1', 1), host('db-2', 2), host('db-3', 3)];
const password = '\u{E000}secret:redis/password\u{E001}';
const params = call({ call: 'params', use: 'redis', params: { password } }) as Record<string, never>;
const cluster = {
  use: 'redis',
  params,
  peers,
  record: { founder: 'db-1', formed: true },
  decided: { primary: '10.0.0.1', live: true },
};
const withParams = (more: object) =>
  call({ call: 'params', use: 'redis', params: { password, ...more } }) as Record<string, never>;

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: { readonly [name: string]: unknown; readonly keys?: Readonly<Record<string, string>> };
}
const resources = (on: string, more: object = {}) =>
  call({ call: 'resources', ...cluster, host: on, ...more }) as unknown as readonly Declared[];
const found = (list: readonly Declared[], id: string) => list.find(({ kind, key }) => `${kind}:${key}` === id)?.params;

describe('redis role', () => {
  test('installs, configures, and only then starts', () => {
    const ids = resources('db-2').map(({ kind, key }) => `${kind}:${key}`);
    const at = (id: string) => ids.indexOf(id);
    expect(at('package:redis-server')).toBeLessThan(at('file:/etc/redis/redis.conf'));
    expect(at('file:/etc/redis/redis.conf')).toBeLessThan(at('service:redis-server'));
    expect(at('service:redis-server')).toBeLessThan(at('service:redis-sentinel'));
    expect(found(resources('db-2'), 'package:redis-server')).toMatchObject({ start: false });
  });

  test('does not manage the keys that Redis and Sentinel rewrite', () => {
    for (const on of ['db-1', 'db-2']) {
      const list = resources(on);
      const owned = ['redis.conf', 'sentinel.conf'].flatMap((name) =>
        Object.keys(found(list, `file:/etc/redis/${name}`)?.keys ?? {}),
      );
      expect(owned.length).toBeGreaterThan(10);
      expect(owned.filter((key) => /replicaof|monitor|known-|epoch|myid|^user/.test(key))).toEqual([]);
    }
  });

  test('declares the same resources after a failover, except for seeds and adoption', () => {
    const owned = (primary: string) =>
      resources('db-2', { decided: { ...cluster.decided, primary } })
        .filter(({ key }) => key !== 'adopt or initialise the Redis data')
        .map(({ params: { seed: _, ...rest }, kind, key }) => [kind, key, rest]);
    expect(owned('10.0.0.2')).toEqual(owned('10.0.0.1'));
  });

  test('seeds the bootstrap node as primary and the others as its replicas', () => {
    const seed = (on: string) =>
      found(
        resources(on, { record: null, decided: { primary: '10.0.0.1', live: false } }),
        'file:/etc/redis/redis.conf',
      )?.seed;
    expect(seed('db-1')).not.toContain('replicaof');
    expect(seed('db-3')).toContain('\nreplicaof 10.0.0.1 6379\n');
    expect(found(resources('db-3'), 'file:/etc/redis/sentinel.conf')?.seed).toContain(
      '\nsentinel monitor main 10.0.0.1 6379 2\n',
    );
  });

  test('runs the failover check before changing any member', () => {
    const drain = (on: string, more: object = {}) =>
      call({ call: 'drain', ...cluster, host: on, ...more }) as readonly unknown[];
    const task = (word: string) => ['/usr/local/lib/rolecall/redis-member', word];
    for (const on of ['db-1', 'db-2']) {
      expect(drain(on)).toMatchObject([
        { kind: 'command', params: { argv: task('make-ready'), unless: task('ready') } },
      ]);
    }
    expect(drain('db-1', { record: null })).toEqual([]);
  });

  test('stages the member scripts on every host', () => {
    const staged = call({ call: 'stage', ...cluster, host: 'db-2' }) as unknown as readonly Declared[];
    expect(staged.map(({ key }) => key)).toEqual([
      '/etc/redis-passwords',
      '/usr/local/lib/rolecall',
      '/usr/local/lib/rolecall/redis-member.conf',
      '/usr/local/lib/rolecall/redis-ask',
      '/usr/local/lib/rolecall/programs',
      '/usr/local/lib/rolecall/node',
      'install Node for host programs',
      '/usr/local/lib/rolecall/programs/redis-member.json',
      '/usr/local/lib/rolecall/programs/redis-member',
      '/usr/local/lib/rolecall/redis-member',
      '/usr/local/lib/rolecall/redis-start',
      '/usr/local/lib/rolecall/redis-data',
    ]);
    expect(
      resources('db-2')
        .filter(({ kind }) => kind !== 'assert' && kind !== 'package')
        .slice(0, staged.length),
    ).toEqual(staged.map((resource) => expect.objectContaining({ key: resource.key })));
  });

  test('enables persistence and requires a replica for writes by default', () => {
    const keys = (more: object) =>
      found(resources('db-1', { params: withParams(more) }), 'file:/etc/redis/redis.conf')?.keys;
    expect(keys({})).toMatchObject({
      appendonly: 'yes',
      appendfsync: 'everysec',
      save: '3600 1 300 100 60 10000',
      'min-replicas-to-write': '1',
      maxmemory: String(256 * 2 ** 20),
    });
    expect(keys({ fsync: 'always', snapshots: '', minReplicas: 0 })).toMatchObject({
      appendonly: 'yes',
      appendfsync: 'always',
      save: '',
      'min-replicas-to-write': '0',
    });
  });

  test('writes additional settings to redis.conf', () => {
    const settings = { 'notify-keyspace-events': 'Ex', 'client-output-buffer-limit replica': '2gb 1gb 300' };
    const list = resources('db-1', { params: withParams({ settings }) });
    expect(found(list, 'file:/etc/redis/redis.conf')?.keys).toMatchObject({ ...settings, appendonly: 'yes' });
  });

  test('requires the data mount, and does not time out while loading', () => {
    const { content } = found(resources('db-1'), 'unit:redis-server.service.d/rolecall.conf') ?? {};
    expect(content).toContain('\nRequiresMountsFor=/var/lib/redis\n');
    expect(content).toContain('\nType=exec\n');
  });

  test('writes additional users with their passwords and ACL rules', () => {
    const users = [{ name: 'sessions', password, may: '~sessions:* +@read +@write -@dangerous' }];
    const list = resources('db-1', { params: withParams({ users }) });
    expect(found(list, 'file:/etc/redis/users.acl')?.content).toBe(
      `user default on >${password} ~* &* +@all\nuser sessions on >${password} ~sessions:* +@read +@write -@dangerous\n`,
    );
    expect(found(list, 'file:/etc/redis/sentinel-users.acl')?.content).toMatch(
      /^user sessions on >\S+ &\* -@all .*\+sentinel\|get-master-addr-by-name /m,
    );
    expect(found(list, 'service:redis-sentinel')?.restartOn).not.toContain('file:/etc/redis/sentinel-users.acl');
  });

  test('disables plaintext ports with TLS, and queries over TLS', () => {
    const secured = withParams({ tls: true, maxMemory: '1GiB' });
    const list = resources('db-2', { params: secured });
    for (const [name, port] of [['redis', '6379'] as const, ['sentinel', '26379'] as const]) {
      expect(found(list, `file:/etc/redis/${name}.conf`)?.keys).toMatchObject({
        port: '0',
        'tls-port': port,
        'tls-replication': 'yes',
      });
    }
    // A renewed certificate triggers a reload, not a restart.
    for (const name of ['server', 'sentinel']) {
      const service = found(list, `service:redis-${name}`);
      expect(service?.reloadOn).toContain('certificate:/etc/redis-tls/member.crt');
      expect(service?.restartOn).not.toContain('certificate:/etc/redis-tls/member.crt');
    }
    const asked = call({ call: 'observe', ...cluster, params: secured, host: 'db-2' }) as Record<string, unknown>;
    expect(Object.keys(asked).sort()).toEqual(['byScript', 'setup']);
    expect(asked.byScript).toMatchObject({ ask: 'command', group: 'redis' });
    expect(found(resources('db-2'), 'file:/etc/redis/redis.conf')?.keys).not.toHaveProperty('tls-port');
  });

  test('checks Sentinel membership once per cluster, even for a single server', () => {
    const jobs = (more: object = {}) => call({ call: 'jobs', ...cluster, host: 'db-1', ...more });
    for (const more of [{}, { peers: peers.slice(0, 1) }]) {
      expect(jobs(more)).toMatchObject([{ job: 'sentinels', form: 'check', done: { ask: 'command', group: 'redis' } }]);
    }
  });

  test('freezes the engine, the ports and TLS', () => {
    expect(call({ call: 'frozen', ...cluster, host: 'db-1' })).toEqual({
      engine: 'redis',
      port: 6379,
      'sentinel port': 26_379,
      tls: false,
    });
  });

  test('puts the password only in files with restricted permissions', () => {
    const declared = [
      ...resources('db-1'),
      ...(call({ call: 'drain', ...cluster, host: 'db-1' }) as unknown as readonly Declared[]),
    ];
    for (const { kind, params: given } of declared) {
      const { environment: _, content, keys, seed, ...shown } = given;
      expect(JSON.stringify(shown)).not.toContain('redis/password');
      if (JSON.stringify([content, keys, seed]).includes('redis/password')) {
        expect(kind).toBe('file');
        expect([0o640, 0o600]).toContain(given.mode);
      }
    }
  });

  test('queries every sentinel for the primary, and every server for its status', () => {
    const asked = { ask: 'redis', password, timeoutMs: 5_000 };
    const questions = (more: object) => call({ call: 'observe', ...cluster, host: 'db-1', ...more });
    const always = {
      setup: expect.objectContaining({ ask: 'command', reads: 'everything' }),
      primary: { ...asked, words: ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'main'], port: 26_379 },
      watched: { ...asked, words: ['SENTINEL', 'MASTERS'], port: 26_379 },
      server: { ...asked, words: ['INFO'], port: 6379 },
      databases: { ...asked, words: ['CONFIG', 'GET', 'databases'], port: 6379 },
    };
    expect(questions({ params: withParams({ maxMemory: '1GiB' }) })).toEqual(always);
    // The previous limit is queried only if the site sets none.
    expect(questions({})).toEqual({ ...always, limit: expect.objectContaining({ ask: 'file' }) });
  });

  test('outputs its address, and its exporter only if enabled', () => {
    const outputs = (metrics: boolean) =>
      call({ call: 'outputs', ...cluster, host: 'db-2', params: { ...params, metrics: metrics as never } });
    expect(outputs(true)).toEqual({
      address: '10.0.0.2',
      port: 6379,
      metrics: { job: 'redis', address: '10.0.0.2', port: 9121 },
    });
    expect(outputs(false)).toMatchObject({ metrics: null });
  });

  test.each([
    [{ maxMemory: '256' }, /maxMemory/],
    [{ settings: { maxmemory: '1gb' } }, /use the parameter `maxMemory` to set "maxmemory"/],
    [{ settings: { primaryauth: 'x' } }, /use the parameter `password`/],
    [{ settings: { dir: '/srv' } }, /"dir" is managed by the role/],
    [{ settings: { 'lua-time-limit': '5000' } }, /renamed to "busy-reply-threshold"/],
    [{ settings: { hz: '10\nport 1' } }, /a single line/],
    [{ sentinel: { downAfterMs: 10 } }, /sentinel\.downAfterMs/],
    [{ maxmemory: '1GiB' }, /"maxmemory"/],
    [{ snapshots: 'hourly' }, /expected pairs of seconds and changes/],
    [{ users: [{ name: 'default', password, may: '~*' }] }, /default user/],
    [{ users: [{ name: 'app', password, may: '~* nopass' }] }, /users\.0\.may/],
    [{ users: [{ name: 'app', password, may: '~* >letmein' }] }, /users\.0\.may/],
  ])('rejects %j', (more, message) => {
    expect(() => call({ call: 'params', use: 'redis', params: { password, ...more } })).toThrow(message);
  });

  test("lets Sentinel notify systemd, which the unit in Redis's own packages waits for", () => {
    expect(found(resources('db-1'), 'file:/etc/redis/sentinel.conf')?.seed).toContain('\nsupervised auto\n');
  });

  test('tries additional settings before it writes them', () => {
    const validate = (more: object) =>
      found(resources('db-1', { params: withParams(more) }), 'file:/etc/redis/redis.conf')?.validate;
    const settings = { hz: '20', 'client-output-buffer-limit replica': '2gb 1gb 300' };
    expect(validate({ settings })).toEqual(expect.arrayContaining(['{}', 'hz', 'client-output-buffer-limit']));
    expect(validate({})).toEqual(['/usr/local/lib/rolecall/redis-member', 'try-settings', '{}']);
  });

  test("accepts a module's settings", () => {
    const settings = { 'my_module.max_size': '5' };
    const list = resources('db-1', { params: withParams({ settings }) });
    expect(found(list, 'file:/etc/redis/redis.conf')?.keys).toMatchObject(settings);
  });

  test('neither changes nor drains a member while the modules differ', () => {
    const decided = { ...cluster.decided, mismatch: 'db-2 lacks a module' };
    const check = found(resources('db-1', { decided }), 'assert:all members have the same modules and databases');
    expect(check).toMatchObject({ command: ['false'], hint: decided.mismatch });
    expect(() => call({ call: 'drain', ...cluster, decided, host: 'db-1' })).toThrow(decided.mismatch);
  });

  test('checks for an upgrade before it installs a package', () => {
    const decided = { primary: '10.0.0.1', live: false, mayHaveData: ['db-1', 'db-2'] };
    const dataOn = (on: string, more: object = {}) => {
      const list = resources(on, { record: null, decided, ...more });
      const check = list[list.findIndex(({ kind }) => kind === 'package') - 1];
      return (check?.params.command as readonly string[] | undefined)?.at(-1);
    };
    expect(['db-1', 'db-2', 'db-3'].map((on) => dataOn(on))).toEqual(['kept', 'replaced', 'none']);
    expect(dataOn('db-1', { params: { ...params, restoring: '/backup.rdb' } })).toBe('replaced');
  });

  test("uses only Valkey's packages, paths and units for Valkey, but does not rename the site's values", () => {
    const valkey = evaluate(
      defineSite({
        name: 'test',
        hosts: { 'db-1': {} },
        use: ({ secret }) => void redis.on('db-1', { engine: 'valkey', password: secret('redis/password') }),
      }),
    );
    const given = withParams({ engine: 'valkey', tls: true, settings: { loadmodule: '/opt/redisbloom.so' } });
    const list = valkey({ call: 'resources', ...cluster, params: given, host: 'db-1' }) as unknown as Declared[];
    expect(found(list, 'file:/etc/valkey/valkey.conf')?.keys).toMatchObject({
      primaryauth: password,
      loadmodule: '/opt/redisbloom.so',
    });
    const text = JSON.stringify(list.map(({ key, params: { format: _, ...rest } }) => [key, rest]));
    const kept = /redis\/password|redis\.local|redisbloom|prometheus-redis-exporter|rediss:/g;
    expect(text.replace(kept, '').match(/.{0,20}redis.{0,20}/g)).toBeNull();
  });

  test.each(['member', 'ask', 'start', 'data'])('ships redis-%s with valid shell syntax', (name) => {
    const program = found(resources('db-1'), `file:/usr/local/lib/rolecall/redis-${name}`)?.content;
    expect(spawnSync('sh', ['-n'], { input: String(program), encoding: 'utf8' })).toMatchObject({
      status: 0,
      stderr: '',
    });
  });
});

test.each(['accept', 'switch', 'revoke'])('a new password restarts nothing in the rotation phase %s', (phase) => {
  // Any declared restart, even the exporter's, would drain the primary.
  const list = resources('db-1', { params: { ...params, metrics: true, $rotations: { 'redis/password': phase } } });
  const triggers = list.flatMap((resource) => (resource.params.restartOn ?? []) as string[]);
  expect(triggers.filter((id) => JSON.stringify(found(list, id)).includes(password))).toEqual([]);
  expect(String(found(list, 'file:/etc/redis/users.acl')?.content).match(/>/g)).toHaveLength(
    phase === 'revoke' ? 1 : 2,
  );
});
