import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { CONFIG, DATA, PROGRAMS, SNAPSHOTS } from './paths.ts';
import { createMember, etcdctl, etcdctlCalls, inside, program, removeMember, run } from './testing/fake-member.ts';

beforeEach(createMember);
afterEach(removeMember);

describe('a defragmentation under a NOSPACE alarm', () => {
  function cluster(bytes: number, more = ''): void {
    writeFileSync(inside(CONFIG), 'quota-backend-bytes: 1000\n');
    etcdctl(`${more}
'alarm list') grep -q disarm ${inside('told')} || echo 'memberID:1 alarm:NOSPACE' ;;
*status*) printf '"Revision" : 16\\n"DBSize" : %s\\n"DBSizeInUse" : 1\\n' ${bytes} ;;`);
  }

  test('waits for compaction, shrinks every member without a lock, and clears the alarm', () => {
    cluster(100);
    expect(run('defragment')).toEqual({ status: 0, stderr: '' });
    expect(etcdctlCalls().filter((command) => /compact|defrag|disarm|lock/.test(command))).toEqual([
      'compact --physical 16',
      'defrag',
      'defrag',
      'alarm disarm',
    ]);
  });

  test.each([
    ['a member is still too large', 950, '', 'still refuses writes'],
    ['the compaction fails', 100, 'compact*) echo timeout; exit 1 ;;', 'Could not compact'],
    ['the alarms cannot be read', 100, "'alarm list') echo timeout >&2; exit 1 ;;", 'timeout'],
    ['data is corrupt too', 100, "'alarm list') echo alarm:NOSPACE alarm:CORRUPT ;;", 'corrupt data'],
  ])('fails if %s', (_, bytes, more, message) => {
    cluster(bytes, more);
    expect(run('defragment')).toEqual({ status: 1, stderr: expect.stringContaining(message) });
    expect(etcdctlCalls()).not.toContain('alarm disarm');
  });
});

describe('a snapshot', () => {
  const OLD = ['etcd-20200101T000000Z.db', 'etcd-20200102T000000Z.db'];
  const DATA_PROGRAM = '/usr/local/sbin/rolecall-data-etcd';
  const kept = () => readdirSync(inside(SNAPSHOTS)).filter((name) => name.startsWith('etcd-'));

  function cluster(content: string, more = ''): void {
    for (const name of OLD) writeFileSync(inside(`${SNAPSHOTS}/${name}`), '');
    writeFileSync(inside('db'), Buffer.concat([Buffer.from(content), createHash('sha256').update('data').digest()]));
    program(`${PROGRAMS}/etcdutl`, 'exit 0');
    program(
      DATA_PROGRAM,
      `[ "$1" = capture ] || exit 1
      echo 'count keys 1' >"$2"
      shift 2
      exec "$@"`,
    );
    etcdctl(`${more}\n'snapshot save '*) cp ${inside('db')} "$3" ;;`);
  }

  test('gets a manifest, and leaves all deletions to retention', () => {
    cluster('data');
    program('/usr/local/sbin/rolecall-copies-etcd', `echo "$*" >${inside('rotated')}`);
    expect(run('snapshot')).toEqual({ status: 0, stderr: '' });
    expect(kept()).toEqual([...OLD, expect.anything()]);
    expect(readdirSync(inside(`${SNAPSHOTS}/.manifests`))).toEqual(kept().slice(2));
    expect(readFileSync(inside('rotated'), 'utf8')).toBe('rotate\n');
  });

  test('is not kept if the data cannot be described', () => {
    cluster('data');
    program(DATA_PROGRAM, 'exit 1');
    expect([run('snapshot').status, kept()]).toEqual([1, OLD]);
  });

  test('from a newer release is not restored', () => {
    cluster('data');
    program(`${PROGRAMS}/etcdutl`, `echo 'etcdutl version: 3.6.16'\necho '"Version" : 3.7.0'`);
    expect(run('take-part', 'restore', inside('db'))).toEqual({
      status: 1,
      stderr: expect.stringContaining('is from etcd 3.7, which 3.6 cannot read'),
    });
    expect(existsSync(inside(`${DATA}/member`))).toBe(false);
  });

  test.each([
    ['the member is cut off from the majority', 'data', "'get health') exit 1 ;;", 'cannot reach a quorum to confirm'],
    ['its checksum is wrong', 'dada', '', 'is damaged'],
    ['etcd reports corruption', 'data', "'alarm list') echo alarm:CORRUPT ;;", 'corrupt data'],
  ])('is not kept if %s', (_, content, more, message) => {
    cluster(content, more);
    expect(run('snapshot')).toEqual({ status: 1, stderr: expect.stringContaining(message) });
    expect(kept()).toEqual(OLD);
  });
});
