import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MEMBER_SETTINGS, USERS } from './paths.ts';
import { MEMBER_PROGRAM } from './programs.ts';

/**
 * A redis-cli stub that simulates Sentinel discovery. A sentinel remembers every running sentinel and every replica of
 * the primary 10.0.0.1 until it is reset, and then rediscovers those that still run. `talks` lists the running hosts,
 * and `follows` holds each server's primary. Replication from a stopped host is down.
 * `says` overrides the primary and flags that a sentinel reports.
 */
const CLUSTER = `#!/bin/sh
host=10.0.0.1
while :; do case "$1" in -e) shift ;; -h) host=$2; shift 2 ;; -p) port=$2; shift 2 ;; *) break ;; esac; done
cd "$(dirname "$0")/../cluster" || exit 1
hears() {
  { cat "knows/$host"; ls talks | grep -vxF "$host" | sed 's/$/ 26379/'; grep -lx 10.0.0.1 follows/* | sed 's/.*\\///; s/$/ 6379/'; } |
    sort -u >"knows/$host.new"
  mv "knows/$host.new" "knows/$host"
}
tell() { sed -n "s/\\(.*\\) $1$/ip\\n\\1\\nport\\n$1/p" "knows/$host"; }
case "$port $*" in
  '26379 sentinel get-master-addr-by-name main')
    [ ! -e "says/$host" ] || exec sed -n 2p "says/$host"
    cat follows/10.0.0.1 2>/dev/null || echo 10.0.0.1 ;;
  '26379 sentinel master main')
    hears
    if [ -e "says/$host" ]; then cat "says/$host"; else printf 'ip\\n10.0.0.1\\nflags\\nmaster\\n'; fi
    printf 'quorum\\n2\\nnum-other-sentinels\\n%s\\nnum-slaves\\n%s\\n' "$(grep -c ' 26379$' "knows/$host")" "$(grep -c ' 6379$' "knows/$host")" ;;
  '26379 sentinel sentinels main') tell 26379 ;;
  '26379 sentinel replicas main') tell 6379 ;;
  '26379 sentinel reset main') : >"knows/$host" ;;
  '26379 sentinel remove main') rm -f "talks/$host" ;;
  '26379 sentinel monitor main 10.0.0.1 6379 2') ;;
  '6379 replicaof no one') rm -f "follows/$host" ;;
  '6379 replicaof 10.0.0.1 6379') echo 10.0.0.1 >"follows/$host" ;;
  '6379 config rewrite') ;;
  '6379 config get min-replicas-to-write') printf 'min-replicas-to-write\\n1\\n' ;;
  '6379 role')
    [ -e "follows/$host" ] || exec echo master
    to=$(cat "follows/$host")
    [ -e "talks/$to" ] && link=connected || link=connect
    printf 'slave\\n%s\\n6379\\n%s\\n0\\n' "$to" "$link" ;;
  '6379 info replication')
    [ -e "follows/$host" ] && printf 'role:slave\\r\\nmaster_host:%s\\r\\n' "$(cat "follows/$host")" && exit
    printf 'role:master\\r\\n'
    grep -lx "$host" follows/* | sed 's/.*\\/\\(.*\\)/slave0:ip=\\1,port=6379,state=online,offset=1,lag=0\\r/' ;;
  *) exit 1 ;;
esac
`;

let dir: string;
const path = (...names: readonly string[]): string => join(dir, ...names);
const at = (last: number): string => `10.0.0.${last}`;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-redis-'));
  for (const name of ['bin', 'cluster/knows', 'cluster/talks', 'cluster/follows', 'cluster/says'])
    mkdirSync(path(name), { recursive: true });
  writeFileSync(path('bin/redis-cli'), CLUSTER, { mode: 0o755 });
  for (const name of ['sleep', 'systemctl']) writeFileSync(path('bin', name), '#!/bin/sh\n', { mode: 0o755 });
  writeFileSync(path('users.acl'), 'user default on >secret ~* &* +@all\n');
  const peers = [1, 2, 3].map(at).join(' ');
  const settings = `address=10.0.0.1\npeers='${peers}'\nport=6379\nsentinel_port=26379\nquorum=2\nkeep=8\ntls=''\n`;
  writeFileSync(path('member.conf'), settings);
  const program = MEMBER_PROGRAM.replaceAll(MEMBER_SETTINGS, path('member.conf')).replaceAll(USERS, path('users.acl'));
  writeFileSync(path('redis-member'), program, { mode: 0o755 });
});
afterEach(() => rmSync(dir, { recursive: true }));

/** Adds a host whose sentinel knows the hosts in `knows`, and whose server replicates from `follows`. */
function runs(last: number, knows: readonly number[], follows: number | null): void {
  writeFileSync(path('cluster/talks', at(last)), '');
  const lines = knows.flatMap((peer) => [`${at(peer)} 26379\n`, ...(peer === 1 ? [] : [`${at(peer)} 6379\n`])]);
  writeFileSync(path('cluster/knows', at(last)), lines.join(''));
  if (follows !== null) writeFileSync(path('cluster/follows', at(last)), `${at(follows)}\n`);
}
const member = (task: string) =>
  spawnSync('sh', [path('redis-member'), task], {
    env: { PATH: `${path('bin')}:${process.env.PATH}` },
    encoding: 'utf8',
    timeout: 60_000,
  });
const follows = (last: number): string | null =>
  existsSync(path('cluster/follows', at(last))) ? readFileSync(path('cluster/follows', at(last)), 'utf8').trim() : null;

describe('all sentinels converge', () => {
  test('even if departed members are still running', () => {
    const all = [1, 2, 3, 4, 5];
    for (const host of all)
      runs(
        host,
        all.filter((other) => other !== host),
        host === 1 ? null : 1,
      );
    expect(member('agreed').status).toBe(1);
    expect(member('agree')).toMatchObject({ status: 0, stderr: '' });
    expect(member('agreed').status).toBe(0);
    expect([2, 3, 4, 5].map(follows)).toEqual([at(1), at(1), null, null]);
  });

  test('if a returning member replicates from a former primary', () => {
    runs(1, [2, 3], null);
    runs(2, [1, 3], 1);
    runs(3, [1, 2], 2);
    for (const host of [1, 2, 3]) writeFileSync(path('cluster/knows', at(host)), `${at(2)} 6379\n`);
    expect(member('agree')).toMatchObject({ status: 0, stderr: '' });
    expect([2, 3].map(follows)).toEqual([at(1), at(1)]);
  });

  test('without a reset if they already agree', () => {
    runs(1, [2, 3], null);
    runs(2, [1, 3], 1);
    runs(3, [1, 2], 1);
    expect(member('agree')).toMatchObject({ status: 0, stderr: '' });
    expect(existsSync(path('cluster/talks', at(3)))).toBe(true);
  });
});

describe('a replica that follows another replica, although all sentinels know it', () => {
  beforeEach(() => {
    runs(1, [2, 3], null);
    runs(2, [1, 3], 1);
    runs(3, [1, 2], 2);
    appendFileSync(path('cluster/knows', at(3)), `${at(3)} 6379\n`);
  });

  test('is detected and pointed at the primary', () => {
    expect(member('agreed').status).toBe(1);
    expect(member('agree')).toMatchObject({ status: 0, stderr: '' });
    expect([1, 2, 3].map(follows)).toEqual([null, at(1), at(1)]);
  });

  test.each<[string, Record<string, string>]>([
    ['during a failover', { 'says/10.0.0.2': 'ip\n10.0.0.1\nflags\nmaster,failover_in_progress\n' }],
    ['if a sentinel considers the primary down', { 'says/10.0.0.3': 'ip\n10.0.0.1\nflags\ns_down,master\n' }],
    ['if the sentinels name different primaries', { 'says/10.0.0.3': 'ip\n10.0.0.2\nflags\nmaster\n' }],
    ['if only a minority of the sentinels names a primary', { 'says/10.0.0.2': '', 'says/10.0.0.3': '' }],
    ['if the named primary is a replica', { 'follows/10.0.0.1': '10.0.0.2\n' }],
  ])(
    'is left alone %s',
    (_, files) => {
      for (const [name, content] of Object.entries(files)) writeFileSync(path('cluster', name), content);
      expect(member('agree')).toMatchObject({ status: 0, stderr: '' });
      expect(follows(3)).toBe(at(2));
    },
    90_000,
  );
});

describe('the primary that backups may be taken from', () => {
  const view = (primary: number, epoch: number, flags = 'master') =>
    `ip\n${at(primary)}\nconfig-epoch\n${epoch}\nflags\n${flags}\n`;

  test.each([
    ['is confirmed although one sentinel is silent', [view(1, 0), view(1, 0), ''], at(1)],
    ['is the member elected by the majority', [view(1, 0), view(2, 1), view(2, 1)], at(2)],
    ['is not confirmed by its own sentinel alone', [view(1, 0), '', ''], ''],
    ['is not confirmed by a majority that has missed a failover', [view(1, 0), view(1, 0), view(3, 1)], ''],
    ['is not confirmed during a failover', [view(1, 0), view(1, 0), view(1, 0, 'master,failover_in_progress')], ''],
  ])('%s', (_, views, primary) => {
    for (const [index, text] of views.entries()) writeFileSync(path('cluster/says', at(index + 1)), text);
    const { status, stdout } = member('primary');
    expect([status, stdout.trim()]).toEqual([primary === '' ? 1 : 0, primary]);
  });
});

describe('a replica is ready to be stopped', () => {
  const ready = () => member('ready').status === 0;

  test('while another replica is in sync with the primary', () => {
    runs(2, [1, 3], null);
    runs(1, [2, 3], 2);
    runs(3, [1, 2], 2);
    expect(ready()).toBe(true);
  });

  test('only if the primary can accept writes without it', () => {
    runs(2, [1, 3], null);
    runs(1, [2, 3], 2);
    runs(3, [1, 2], 1);
    expect(ready()).toBe(false);
    expect(member('make-ready')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('without 10.0.0.1, the primary 10.0.0.2 would have too few in-sync replicas'),
    });
    runs(3, [1, 2], 2);
    expect(member('make-ready')).toMatchObject({ status: 0, stderr: '' });
  });

  test('if it is not connected to the primary', () => {
    runs(1, [2, 3], 2);
    expect(ready()).toBe(true);
  });
});
