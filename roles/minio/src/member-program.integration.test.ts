import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MEMBER_PROGRAM } from './member-program.ts';
import { CLIENT, CONFIG_FOLDER, GUARD, HEALED } from './paths.ts';

/** These tests run the script with a stubbed mc and a running MinIO. Only `sleep` advances the clock. */
let dir: string;
const at = (name: string): string => join(dir, name);
const program = (name: string, text: string): void => {
  writeFileSync(at(name), `#!/bin/sh\n${text}`);
  chmodSync(at(name), 0o755);
};

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'minio-member-'));
  program('guard', 'exit 0');
  program('systemctl', 'exit 0\n');
  writeFileSync(at('clock'), String(Math.floor(Date.now() / 1000)));
  program('date', `cat ${at('clock')}\n`);
  program('sleep', `echo $(($(cat ${at('clock')}) + \${1%.*})) >${at('next')} && mv ${at('next')} ${at('clock')}\n`);
  program(
    'mc',
    `case "$*" in
  *' ready '*) exit 0 ;;
  *' admin info '*) cat ${at('info')} ;;
  *--force-stop*) ;;
  *' admin heal '*)
    echo x >>${at('heals')}
    n=$(wc -l <${at('heals')})
    [ -e ${at('told')}$n ] || n=
    cat ${at('told')}$n
    ;;
esac
`,
  );
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function member(...args: readonly string[]) {
  const text = MEMBER_PROGRAM.replaceAll(`${CLIENT}/current/mc`, at('mc'))
    .replaceAll(HEALED, at('healed'))
    .replaceAll(GUARD, at('guard'))
    .replaceAll(CONFIG_FOLDER, at('etc'));
  const env = { ...process.env, PATH: `${dir}:${process.env.PATH}` };
  const { status, stdout, stderr } = spawnSync('sh', ['-s', '--', ...args], { input: text, encoding: 'utf8', env });
  return { status, stdout, stderr };
}

const secondsAgo = (seconds: number): string => `${Math.floor(Date.now() / 1000) - seconds}\n`;
const up = (...uptimes: readonly (number | undefined)[]) =>
  writeFileSync(
    at('info'),
    JSON.stringify({
      info: {
        servers: uptimes.map((uptime, index) => ({
          state: uptime === undefined ? 'offline' : 'online',
          endpoint: `m-${index + 1}:9000`,
          scheme: 'https',
          uptime,
          network: { 'm-9:9000': 'online' },
        })),
      },
    }),
  );

test('is valid shell syntax', () => {
  const checked = spawnSync('sh', ['-n'], { input: MEMBER_PROGRAM, encoding: 'utf8' });
  expect([checked.status, checked.stderr]).toEqual([0, '']);
});

test("extracts servers, drives and healing progress from mc's output", () => {
  const healing = {
    id: 'a',
    heal_id: 'b',
    pool_index: 0,
    endpoint: 'https://m-1:9000/d/1',
    path: '/d/1',
    objects_total_count: 200,
    objects_total_size: 7,
    items_healed: 50,
    items_failed: 0,
    queued_buckets: ['assets'],
    finished: false,
  };
  const info = {
    status: 'success',
    info: {
      servers: [
        {
          state: 'online',
          endpoint: 'm-1:9000',
          scheme: 'https',
          uptime: 61,
          network: { 'm-2:9000': 'online' },
          drives: [
            {
              endpoint: 'https://m-1:9000/d/1',
              rootDisk: true,
              path: '/d/1',
              healing: true,
              state: 'ok',
              metrics: { apiCalls: { x: 1 } },
              heal_info: healing,
              used_inodes: 3,
            },
            { endpoint: 'https://m-1:9000/d/2', path: '/d/2', state: 'faulty', cacheStats: { hits: 1 } },
          ],
          poolNumber: 1,
        },
        { state: 'offline', endpoint: 'm-2:9000', mem_stats: { Alloc: 0 } },
      ],
    },
  };
  writeFileSync(at('info'), JSON.stringify(info));
  expect(member('whole')).toEqual({
    status: 0,
    stdout: `server online m-1:9000 61
drive ok https://m-1:9000/d/1 healing
part 50 https://m-1:9000/d/1 200
drive faulty https://m-1:9000/d/2
server offline m-2:9000 0
`,
    stderr: '',
  });
});

test("restores the members' names in a rewritten hosts file, and changes nothing else", () => {
  const hosts = (text: string): string => {
    writeFileSync(at('hosts'), text);
    writeFileSync(at('peers'), '10.0.0.1 m-1\n10.0.0.2 m-2\n');
    const script = MEMBER_PROGRAM.replaceAll('/etc/hosts', at('hosts')).replaceAll('/etc/minio/peers', at('peers'));
    const { status, stderr } = spawnSync('sh', ['-s', '--', 'names'], { input: script, encoding: 'utf8' });
    expect([status, stderr]).toEqual([0, '']);
    return readFileSync(at('hosts'), 'utf8');
  };
  const kept = '# by cloud-init\n127.0.0.1 localhost\n';
  const whole = `${kept}10.0.0.1\tm-1\n10.0.0.2\tm-2 # the second\n`;
  expect(hosts(whole)).toBe(whole);
  expect(hosts(`${kept}127.0.1.1 m-1.example.net m-1\n127.0.1.1 m-1\n`)).toBe(
    `${kept}127.0.1.1\tm-1.example.net\n10.0.0.1\tm-1\n10.0.0.2\tm-2\n`,
  );
});

describe('the cluster counts as healed', () => {
  test.each<[string, string | undefined, readonly (number | undefined)[], string]>([
    ['if all objects were scanned since the last server started', secondsAgo(100), [5000, 200], ''],
    ['but not if a server has started since', secondsAgo(100), [5000, 60], 'm-2:9000'],
    ['but not if a server is offline', secondsAgo(100), [5000, undefined], 'm-2:9000'],
    ['but not if no scan has ever run', undefined, [5000, 200], 'no full healing scan has run'],
    ['but not if MinIO cannot be queried', secondsAgo(100), [], 'MinIO could not be queried'],
  ])('%s', (_, looked, uptimes, message) => {
    up(...uptimes);
    if (looked !== undefined) writeFileSync(at('healed'), looked);
    const { status, stderr } = member('is-healed');
    expect([status === 0, stderr]).toEqual([message === '', expect.stringContaining(message)]);
  });
});

/**
 * Returns the `mc --json admin heal` line for one object: the resulting state of its two drives, and an optional
 * detail.
 */
const item = (name: string, states: readonly string[], detail?: string): string => {
  const drives = states.map((state, index) => ({ uuid: '', endpoint: `https://m-${index + 1}:9000/d/1`, state }));
  const side = { color: 'green', offline: 0, online: 2, missing: 0, corrupted: 0, drives };
  const told = detail === undefined ? {} : { detail };
  return `${JSON.stringify({ status: 'success', ...told, type: 'object', name, before: side, after: side, size: 7 })}\n`;
};
const SUMMARY =
  '{"status":"success","type":"summary","objects_scanned":2,"objects_healed":1,"items_scanned":5,"size":7}\n';
const FINE = item('assets/a', ['ok', 'ok']) + item('assets/b', ['ok', 'ok']) + SUMMARY;
const DRIVE_OFFLINE = item('.minio.sys/config/config.json', ['ok', 'offline']);
/** Sets the output of successive scans. The last output is repeated for any further scans. */
const told = (...outputs: readonly string[]): void => {
  for (const [index, text] of outputs.entries()) writeFileSync(at(`told${index + 1}`), text);
  writeFileSync(at('told'), outputs.at(-1) ?? '');
};
const looked = (): number => (existsSync(at('heals')) ? readFileSync(at('heals'), 'utf8').length / 2 : 0);
const waited = (startedAt: number): number => Number(readFileSync(at('clock'), 'utf8')) - startedAt;
const clock = (): number => Number(readFileSync(at('clock'), 'utf8'));

describe('healing', () => {
  test('scans all objects once, and not again until a server restarts', () => {
    up(5000, 4000);
    told(FINE);
    expect(member('heal')).toEqual({ status: 0, stdout: 'scanned 2 objects, healed 1\n', stderr: '' });
    expect(member('is-healed').status).toBe(0);
    expect(member('heal')).toEqual({ status: 0, stdout: '', stderr: '' });
    expect(looked()).toBe(1);
  });

  test('scans again if a drive of a returning host is not reachable yet', () => {
    up(5000, 4000);
    told(DRIVE_OFFLINE, DRIVE_OFFLINE, DRIVE_OFFLINE, DRIVE_OFFLINE, FINE);
    const startedAt = clock();
    expect(member('heal')).toEqual({ status: 0, stdout: 'scanned 2 objects, healed 1\n', stderr: '' });
    expect(looked()).toBe(5);
    expect(waited(startedAt)).toBeLessThan(60);
    expect(Number(readFileSync(at('healed'), 'utf8'))).toBe(clock());
  });

  test('gives up after two minutes if a drive stays unreachable, and names it', () => {
    up(5000, 4000);
    told(DRIVE_OFFLINE + FINE);
    const startedAt = clock();
    const { status, stdout, stderr } = member('heal');
    expect([status, stdout, stderr.split('\n').length]).toEqual([1, '', 2]);
    expect(stderr).toMatch(/^Could not heal all objects: .* https:\/\/m-2:9000\/d\/1\. .* apply again\.\n$/);
    expect(waited(startedAt)).toBeGreaterThanOrEqual(120);
    expect(waited(startedAt)).toBeLessThan(150);
    expect(looked()).toBeLessThan(30);
    expect(existsSync(at('healed'))).toBe(false);
  });

  test.each([
    ['a drive still lacks it', item('assets/b', ['ok', 'missing']), 'missing on https://m-2:9000/d/1'],
    [
      'MinIO cannot read it, although every drive looks healthy',
      item('assets/b', ['ok', 'ok'], 'Storage resources are insufficient for the read operation assets/b'),
      'Storage resources are insufficient',
    ],
  ])('fails and stays pending if an object is not on all its drives: %s', (_, text, why) => {
    up(5000, 4000);
    told(text + SUMMARY);
    const { status, stderr } = member('heal');
    expect([status, stderr]).toEqual([
      1,
      expect.stringContaining(`an object is not on all its drives: assets/b (${why}`),
    ]);
    expect(existsSync(at('healed'))).toBe(false);
  });

  test('ignores an object that was deleted during the scan', () => {
    up(5000, 4000);
    told(item('assets/b', [], 'Object not found: assets/b') + FINE);
    expect(member('heal').status).toBe(0);
    expect(looked()).toBe(1);
  });

  test('retries if mc exits early, and eventually reports the error', () => {
    up(5000, 4000);
    const broken =
      '{"status":"error","error":{"message":"Unable to start healing.","cause":{"message":"connection refused","error":{}}}}\n';
    told(broken, item('assets/a', ['ok', 'ok']), FINE);
    expect(member('heal').status).toBe(0);
    rmSync(at('healed'));
    rmSync(at('told3'));
    told(broken);
    expect(member('heal').stderr).toMatch(
      /^Could not heal all objects: Unable to start healing\. connection refused\./,
    );
  });

  test('waits for all members to detect the drives of a newly started server', () => {
    up(5000, 60);
    told(FINE);
    const startedAt = clock();
    expect(member('heal').status).toBe(0);
    expect(waited(startedAt)).toBe(35);
    // Only a scan that started after that counts.
    expect(Number(readFileSync(at('healed'), 'utf8'))).toBe(startedAt + 35);
  });

  test('does not start while a server is offline, and names it after two minutes', () => {
    up(5000, undefined);
    const startedAt = clock();
    expect(member('heal')).toMatchObject({ status: 1, stderr: expect.stringContaining('still offline: m-2:9000. ') });
    expect(waited(startedAt)).toBe(120);
    expect(looked()).toBe(0);
  });

  test('is deferred to the next timer run while a server is offline', () => {
    told(FINE);
    up(5000, undefined);
    const startedAt = clock();
    expect(member('heal-missed')).toEqual({
      status: 0,
      stdout: expect.stringContaining('Nothing was healed'),
      stderr: '',
    });
    expect([looked(), waited(startedAt)]).toEqual([0, 0]);
    up(5000, 4000);
    expect(member('heal-missed').stdout).toBe('scanned 2 objects, healed 1\n');
  });

  test('does nothing on a member that is not running', () => {
    program('systemctl', 'exit 3\n');
    expect(member('heal').status).toBe(0);
    expect(looked()).toBe(0);
  });
});

test.each([
  ['echo \'{"status":"success","key":"b/a","storageClass":"STANDARD"}\'', 0, /^$/],
  ['echo \'{"status":"success","key":"b/a","storageClass":"REDUCED_REDUNDANCY"}\'', 1, /such as b\/a are/],
  ['exit 1', 1, /Could not list/],
])('looks for objects with reduced redundancy: %s', (listing, status, message) => {
  program('mc', listing);
  expect(member('check-redundancy')).toMatchObject({ status, stderr: expect.stringMatching(message) });
});
