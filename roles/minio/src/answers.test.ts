import * as fc from 'fast-check';
import {
  areHealed,
  bucketIs,
  isAlive,
  isGranted,
  isLost,
  isWhole,
  logsIn,
  policyIs,
  readDeployments,
  readPools,
} from './answers.ts';
import { poolsText } from './config.ts';
import type { Params } from './params.ts';
import { endpointsOf } from './pools.ts';

const result = (stdout: string | object, exitCode = 0, stderr = '') => ({
  exitCode,
  stdout: typeof stdout === 'string' ? stdout : JSON.stringify(stdout),
  stderr,
});
const file = (content: string) => ({ size: content.length, mode: 0o644, content });

test('pools round-trip through the configuration file', async () => {
  const name = fc.stringMatching(/^[a-z][a-z0-9-]{0,20}$/);
  const pool = fc.record({
    hosts: fc.uniqueArray(name, { minLength: 1, maxLength: 5 }),
    drives: fc.uniqueArray(fc.stringMatching(/^\/[a-z0-9/]{1,20}[a-z]$/), { minLength: 1, maxLength: 4 }),
    setSize: fc.integer({ min: 1, max: 16 }),
  });
  await fc.assert(
    fc.property(fc.array(pool, { minLength: 1, maxLength: 3 }), fc.integer({ min: 1, max: 65_535 }), (pools, port) => {
      const alone = pools.length === 1 && pools[0]?.hosts.length === 1;
      expect(readPools(file(poolsText(pools, { port, tls: true } as Params)))).toEqual(
        pools.map((written) => ({
          endpoints: endpointsOf(written, { port, tls: true }, alone),
          setSize: written.setSize,
        })),
      );
    }),
  );
  expect(readPools(file('version: v2\n'))).toBeUndefined();
});

test('100 hosts with 16 drives each fit in a query result', () => {
  const names = (count: number, name: (index: number) => string) => Array.from({ length: count }, (_, at) => name(at));
  const hosts = names(100, (at) => `minio-${at}.storage.example.com`);
  const pool = { hosts, drives: names(16, (at) => `/srv/minio/${at}`), setSize: 16 };
  const { content, size } = file(poolsText([pool], { port: 9000, tls: true } as Params));
  expect(size).toBeLessThan(160 * 1024);
  expect(readPools(file(content))?.[0]?.endpoints).toHaveLength(1600);
});

test("parses each drive's deployment ID", () => {
  expect(readDeployments(result('5f0c\nblank\nunreadable\n'))).toEqual(['5f0c', 'blank', 'unreadable']);
  expect(readDeployments(result('', 2))).toBeUndefined();
});

describe('cluster health', () => {
  const lines = (server: string, drive: string) =>
    `server online m-1:9000\ndrive ok https://m-1:9000/d\nserver ${server} m-2:9000\ndrive ${drive} https://m-2:9000/d\n`;

  test.each<[string, ReturnType<typeof result>, boolean | string]>([
    ['all servers and drives', result(lines('online', 'ok')), true],
    ['a drive that is being healed counts', result(lines('online', 'ok').replace(/d\n$/, 'd healing\n')), true],
    ['a server that is offline', result(lines('offline', 'offline')), 'servers not responding: m-2:9000'],
    ['a broken drive', result(lines('online', 'faulty')), 'https://m-2:9000/d is faulty'],
    ['an unlisted server', result('server online m-1:9000\ndrive ok x\n'), '1 of 2 servers are online'],
    ['an unlisted drive', result('server online a\nserver online b\ndrive ok x\n'), '1 of 2 drives are online'],
    ['no quorum', result('', 1, 'there is no write quorum\n'), 'there is no write quorum'],
  ])('isWhole reports %s', (_, answer, expected) => {
    expect(isWhole(answer, 2, 2)).toBe(expected);
  });

  const healing = 'drive ok https://m-2:9000/d/1 healing\n';

  const progress = (how: string, done: number) => ({ why: `https://m-2:9000/d/1 is being healed (${how})`, done });

  test.each<[string, ReturnType<typeof result>, ReturnType<typeof areHealed>]>([
    ['that nothing is being healed', result(lines('online', 'ok')), true],
    ['the progress', result(`${healing}part 50 https://m-2:9000/d/1 200\n`), progress('25 %', 50)],
    [
      'the available counts if there is no total',
      result(`${healing}part 1234 https://m-2:9000/d/1 0\n`),
      progress('1200 objects', 1234),
    ],
    ['a drive that has no status yet', result(healing), progress('0 objects', 0)],
    [
      'a second drive that has finished healing',
      result(`drive ok https://m-2:9000/d/2\n${healing}part 7 https://m-2:9000/d/1 0\n`),
      progress('7 objects', 1_000_000_000_007),
    ],
    ['nothing at all', result(''), 'no drives were reported'],
    ['no quorum', result('', 1, 'there is no write quorum\n'), 'there is no write quorum'],
  ])('areHealed reports %s', (_, answer, expected) => {
    expect(areHealed(answer)).toEqual(expected);
  });

  test.each<[string, ReturnType<typeof result>, boolean | string]>([
    ['does not answer', result(lines('offline', 'offline')), true],
    ['answers', result(lines('online', 'ok')), expect.stringContaining('it is still responding') as never],
    ['is not a member', result('server online m-1:9000 7\n'), 'the cluster does not list this server'],
    ['has an unknown status', result('', 1, 'there is no write quorum\n'), 'there is no write quorum'],
  ])('isLost handles a host that %s', (_, answer, expected) => {
    expect(isLost('m-2', answer)).toEqual(expected);
  });

  test('a server is alive if it reports no error', () => {
    expect(isAlive(result({ status: 'success', servers: [{ endpoint: {} }] }))).toBe(true);
    expect(isAlive(result({ status: 'success', servers: [{ error: 'refused' }] }))).toBe('refused');
    expect(isAlive(result('', 1))).toBe('MinIO could not be queried');
  });

  test('ignores the summary that newer versions of mc print after a ping', () => {
    const summary = '{"status":"success","serverMap":{"m-1:9000":{"errorCount":0,"err":"","counter":1}}}\n';
    const ping = (server: string) => isAlive(result(`{"status":"success","servers":[${server}]}\n${summary}`));
    expect(ping('{"status":"ok "}')).toBe(true);
    expect(ping('{"error":"refused"}')).toBe('refused');
    expect(isAlive(result(summary))).toBe('MinIO could not be queried');
  });
});

describe('buckets, policies and users', () => {
  test('compares only the bucket properties that are declared', () => {
    const found = result({ status: 'success', Versioning: { status: 'Enabled' }, Policy: { type: 'readonly' } });
    expect(bucketIs({ name: 'b' }, found)).toBe(true);
    expect(bucketIs({ name: 'b', versioning: true, anonymous: 'download' }, found)).toBe(true);
    expect(bucketIs({ name: 'b', versioning: false }, found)).toBe('versioning is enabled');
    expect(bucketIs({ name: 'b', anonymous: 'none' }, found)).toBe('its anonymous access is readonly');
    expect(bucketIs({ name: 'b' }, result({ status: 'error' }, 1))).toBe('bucket b does not exist');
    expect(bucketIs({ name: 'b' }, result({ error: 'dial tcp' }, 1))).toBe('MinIO could not be queried');
  });

  test('compares policies regardless of formatting', () => {
    const desired = {
      Version: '2012-10-17',
      Statement: [{ Effect: 'Allow' as const, Action: ['s3:PutObject', 's3:GetObject'], Resource: 'arn:aws:s3:::a/*' }],
    };
    const has = (policy: object) =>
      result({ status: 'success', policy: 'p', policyInfo: { PolicyName: 'p', Policy: policy } });
    const reformatted = {
      Version: '2012-10-17',
      Statement: [
        { Effect: 'Allow', Action: ['s3:GetObject', 's3:PutObject'], Resource: ['arn:aws:s3:::a/*'], Condition: {} },
      ],
    };
    expect(policyIs('p', desired, has(reformatted))).toBe(true);
    const less = { ...reformatted, Statement: [{ ...reformatted.Statement[0], Action: ['s3:GetObject'] }] };
    expect(policyIs('p', desired, has(less))).toBe('the policy differs from the one in the site');
    expect(policyIs('p', desired, result({ status: 'error' }, 1))).toBe('policy p does not exist');
  });

  test('treats Access Denied as a successful login', () => {
    expect(logsIn('u', result('', 0))).toBe(true);
    expect(
      logsIn('u', result('', 1, '{"error":{"cause":{"message":"Access Denied.","error":{"Code":"AccessDenied"}}}}')),
    ).toBe(true);
    expect(logsIn('u', result('', 1, '{"error":{"cause":{"error":{"Code":"SignatureDoesNotMatch"}}}}'))).toBe(
      'u cannot log in with its password',
    );
  });

  test('requires exactly the declared policies, in any order', () => {
    expect(isGranted(['b', 'a'], result({ status: 'success', policyName: 'a,b' }))).toBe(true);
    expect(isGranted([], result({ status: 'success' }))).toBe(true);
    expect(isGranted(['a'], result({ status: 'success', policyName: 'a,b' }))).toBe('it has a, b');
    expect(isGranted(['a'], result({ status: 'success' }))).toBe('it has no policies');
    expect(isGranted(['a'], result({}, 1))).toBe('the user does not exist');
  });
});
