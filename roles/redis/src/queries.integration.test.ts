import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { redis } from './role.ts';

const call = evaluate(
  defineSite({
    name: 'test',
    hosts: { 'db-1': {} },
    use: ({ secret }) => void redis.on(['db-1'], { password: secret('redis/password') }),
  }),
);
const password = '\u{E000}secret:redis/password\u{E001}';
const cluster = {
  use: 'redis',
  params: call({ call: 'params', use: 'redis', params: { password, tls: true } }) as Record<string, never>,
  peers: [{ name: 'db-1', address: '10.0.0.1', labels: {}, facts: {} }],
  record: { founder: 'db-1', formed: true },
  decided: {},
};

const RUNNING = `case "$*" in
  'sentinel SENTINEL GET-MASTER-ADDR-BY-NAME main') printf '10.0.0.1\\n6379\\n' ;;
  'sentinel SENTINEL MASTERS') printf 'name\\nmain\\nnum-other-sentinels\\n0\\n' ;;
  'server INFO') printf 'role:master\\r\\ndb0:keys=5\\r\\nmaxmemory:999999999\\r\\n' ;;
  'server CONFIG GET databases') printf 'databases\\n32\\n' ;;
esac`;

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'rolecall-redis-'));
});
afterEach(() => rmSync(root, { recursive: true }));

/** Runs the role's commands with its system directories under `root`, and returns its decision. */
function decideWith(programs: Readonly<Record<string, string>>): unknown {
  const all = { 'dpkg-query': "echo 'installed 5:7.0.15-1'", 'apt-cache': ':', ...programs };
  for (const [name, text] of Object.entries(all))
    writeFileSync(join(root, name), `#!/bin/sh\n${text}`, { mode: 0o755 });
  const queries = call({ call: 'observe', ...cluster, host: 'db-1' }) as Record<string, { argv?: readonly string[] }>;
  const answers = Object.entries(queries).flatMap(([name, { argv }]) => {
    if (argv === undefined) return [];
    const args = argv
      .slice(1)
      .map((arg) => arg.replace(/\/usr\/local\/lib\/rolecall\/|\/etc\/|\/var\/lib\//g, `${root}/`));
    const { status, stdout } = spawnSync('sh', args, {
      env: { PATH: `${root}:${process.env.PATH}` },
      encoding: 'utf8',
    });
    return [[name, { 'db-1': { is: 'value', value: { exitCode: status, stdout, stderr: '' } } }]];
  });
  return call({ call: 'decide', ...cluster, answers: Object.fromEntries(answers) });
}

const LIVE = { primary: '10.0.0.1', live: true, databases: 32, maxMemory: 999_999_999, primarySeries: '7.0' };

test('a member with TLS is queried without starting Node', () => {
  expect(decideWith({ 'redis-ask': RUNNING, 'redis-member': 'exit 1' })).toMatchObject(LIVE);
});

test('a member of 0.2.0 is queried through its member script', () => {
  expect(decideWith({ 'redis-member': `[ "$1" = ask ] && shift && ${RUNNING}` })).toMatchObject(LIVE);
});

test('a rebuilt host without data is noticed', () => {
  expect(() => decideWith({})).toThrow(/there is no data on db-1/);
});
