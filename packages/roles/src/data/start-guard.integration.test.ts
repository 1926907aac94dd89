import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseGuardReports } from '@rolecall/protocol/start-guard';
import { type StartGuardInput, startGuard } from './start-guard.ts';

let root: string;
const path = (...names: readonly string[]): string => join(root, ...names);
const exits = (status: number, output = ''): readonly string[] => [
  'sh',
  '-c',
  'echo "$2"; exit "$1"',
  'sh',
  `${status}`,
  output,
];

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'start-guard-'));
  for (const name of ['bin', 'data', 'log']) mkdirSync(path(name));
  writeFileSync(path('bin/systemctl'), `#!/bin/sh\ntest -e ${path('running')}\n`, { mode: 0o755 });
  writeFileSync(path('bin/sleep'), '#!/bin/sh\n', { mode: 0o755 });
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const input = (overrides: Partial<StartGuardInput> = {}): StartGuardInput => ({
  name: 'db',
  unit: 'db.service',
  dataDirectories: [path('data'), path('log')],
  hasData: ['test', '-e', path('data/rows')],
  advice: "Run `controller replace`; it's $safe.",
  ...overrides,
});

/** Runs the real guard with its state below the test's directory. */
function guard(task: string, overrides: Partial<StartGuardInput> = {}) {
  const script = startGuard(input(overrides)).before.find(({ kind }) => kind === 'file');
  const text = String(script?.params.content)
    .replace('=/var/lib/rolecall-guard', `=${path('records')}`)
    .replace('=/run/rolecall-guard', `=${path('run')}`)
    .replaceAll('/etc/systemd/system', path('units'));
  writeFileSync(path('guard'), text, { mode: 0o755 });
  const env = { PATH: `${path('bin')}:${process.env.PATH}` };
  const { status, stderr } = spawnSync('sh', [path('guard'), task], { env, encoding: 'utf8' });
  return { status, stderr };
}

const stub = (name: string, text: string) => writeFileSync(path('bin', name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
const passes = { status: 0, stderr: '' };
const fails = (message: string) => ({ status: 1, stderr: expect.stringContaining(message) });
const reports = () => parseGuardReports(readFileSync(path('run/refusals'), 'utf8'));
const blank = (name: string): void => {
  rmSync(path(name), { recursive: true });
  mkdirSync(path(name, 'lost+found'), { recursive: true });
};

/** Adds the guard to a running member, then stops the member. */
function establish(): void {
  writeFileSync(path('data/rows'), 'rows');
  writeFileSync(path('running'), '');
  expect(guard('record')).toEqual(passes);
  rmSync(path('running'));
}

test('a new member may start, and is not recorded until it has data', () => {
  expect(guard('start')).toEqual(passes);
  writeFileSync(path('running'), '');
  expect(guard('record')).toEqual(passes);
  expect(existsSync(path('records/db'))).toBe(false);
});

test('a member with its data starts even if its membership is unknown', () => {
  establish();
  for (const status of [0, 1, 127]) expect(guard('start', { isMember: exits(status) })).toEqual(passes);
  expect(guard('check')).toEqual(passes);
});

test.each<[string, () => void, string]>([
  ['a blank disk', () => blank('data'), 'and it is gone'],
  ['a blank second disk', () => blank('log'), 'the directory is empty or missing'],
  ['data deleted around the stamp', () => rmSync(path('data/rows')), 'and it is gone'],
  ['data without a stamp', () => rmSync(path('data/.rolecall-member')), 'is not the data directory'],
  [
    "another member's data",
    () => writeFileSync(path('data/.rolecall-member'), 'other 9\n'),
    'is not the data directory',
  ],
  ['a damaged record', () => writeFileSync(path('records/db'), '\0\0'), 'is damaged'],
])('%s keeps the member down until the guard is reset', (_, damage, message) => {
  establish();
  damage();
  expect(guard('check')).toEqual(fails(message));
  expect(guard('start')).toEqual(fails(message));
  expect(reports()).toEqual([
    { service: 'db', problem: expect.stringContaining(message), advice: expect.stringContaining(input().advice) },
  ]);
  expect(guard('reset')).toEqual(passes);
  expect(reports()).toEqual([]);
  expect(guard('start')).toEqual(passes);
});

test.each(['start', 'record', 'stopped'])(
  'rejects a copy from before the last "%s" but accepts the current data',
  (task) => {
    establish();
    cpSync(path('data'), path('old'), { recursive: true });
    writeFileSync(path('running'), '');
    expect(guard(task)).toEqual(passes);
    cpSync(path('data'), path('current'), { recursive: true });
    cpSync(path('old'), path('data'), { recursive: true });
    expect(guard('start')).toEqual(fails('is an older copy'));
    expect(guard('stopped').status).toBe(0);
    expect(guard('start')).toEqual(fails('is an older copy'));
    cpSync(path('current'), path('data'), { recursive: true });
    expect(guard('start')).toEqual(passes);
    expect(reports()).toEqual([]);
  },
);

test('tolerates a power cut between writing the stamps and the record', () => {
  establish();
  const record = readFileSync(path('records/db'));
  expect(guard('start')).toEqual(passes);
  writeFileSync(path('records/db'), record);
  expect(guard('start')).toEqual(passes);
});

test('a stamp that cannot be written does not keep the member down', () => {
  establish();
  mkdirSync(path('data/.rolecall-member.new/full'), { recursive: true });
  expect(guard('start')).toEqual({ status: 0, stderr: expect.stringContaining('could not write its stamp') });
  expect(guard('check')).toEqual(passes);
});

test('the stamp is never written through a link', () => {
  writeFileSync(path('victim'), 'untouched');
  for (const name of ['.rolecall-member', '.rolecall-member.new']) symlinkSync(path('victim'), path('data', name));
  establish();
  expect(readFileSync(path('victim'), 'utf8')).toBe('untouched');
});

test('passes on a warning from the membership check', () => {
  establish();
  expect(guard('start', { isMember: exits(0, 'warning: slow') })).toEqual({ ...passes, stderr: 'warning: slow\n' });
});

test('a removed member stays down until the cluster confirms its membership again', () => {
  establish();
  expect(guard('start', { isMember: exits(10) })).toEqual(fails('has removed or replaced'));
  expect(guard('start', { isMember: exits(1) })).toEqual(fails('has removed or replaced'));
  expect(guard('check')).toEqual(fails('has removed or replaced'));
  expect(guard('start', { isMember: exits(0) })).toEqual(passes);
  expect(guard('check')).toEqual(passes);
});

test('a member that waits for its cluster is reported, and does not fail the plan that could repair it', () => {
  establish();
  expect(guard('start', { isMember: exits(75, 'no peer replies') })).toEqual(fails('no peer replies'));
  expect(reports()).toHaveLength(1);
  expect(guard('check')).toEqual(passes);
});

test('a member rejoins if the role allows it, and is recorded again once it has data', () => {
  establish();
  blank('data');
  expect(guard('check', { rejoin: exits(1) })).toEqual(passes);
  expect(guard('start', { rejoin: exits(1, 'no leader') })).toEqual(fails('cannot rejoin: no leader'));
  expect(guard('check', { rejoin: exits(1) })).toEqual(fails('no leader'));
  const rejoin = ['sh', '-c', 'echo "$2" >>"$1"', 'sh', path('reasons')];
  expect([guard('start', { rejoin }).status, guard('start', { rejoin }).status]).toEqual([0, 0]);
  expect(readFileSync(path('reasons'), 'utf8')).toBe('lost\nlost\n');
  establish();
  expect(guard('start')).toEqual(passes);
});

test('a data check that cannot run is not treated as lost data', () => {
  establish();
  const rejoin = ['touch', path('rejoined')];
  expect(guard('start', { hasData: [path('missing')], rejoin })).toEqual(fails('did not finish (exit status 127)'));
  expect(existsSync(path('rejoined'))).toBe(false);
});

test('an older copy is reported rather than a second, blank directory', () => {
  establish();
  cpSync(path('data'), path('old'), { recursive: true });
  expect(guard('start')).toEqual(passes);
  cpSync(path('old'), path('data'), { recursive: true });
  blank('log');
  expect(guard('start')).toEqual(fails('is an older copy'));
});

test('a plan can correct a wrong or missing data check', () => {
  establish();
  expect(guard('check', { hasData: [path('missing')] })).toEqual(passes);
  const wrong = { hasData: ['test', '-e', path('typo')] };
  expect(guard('check', wrong).status).toBe(1);
  const plan = (overrides: Partial<StartGuardInput>) => {
    const assertion = startGuard(input(overrides)).before.find(({ kind }) => kind === 'assert');
    const [program = '', ...args] = (assertion?.params.command ?? []) as string[];
    return spawnSync(program, args.with(3, path('guard'))).status;
  };
  expect([plan(wrong), plan({})]).toEqual([1, 0]);
});

test('data that disappears under a running member is reported', () => {
  establish();
  writeFileSync(path('running'), '');
  blank('data');
  expect(guard('record')).toEqual(passes);
  expect(reports()).toMatchObject([{ problem: expect.stringContaining('it is running, but') }]);
});

test('a directory that the role adds later is accepted, and guarded from then on', () => {
  establish();
  mkdirSync(path('more'));
  const dataDirectories = { printedBy: ['printf', '%s\\n', path('data'), path('log'), path('more')] };
  expect(guard('start', { dataDirectories })).toEqual(passes);
  blank('more');
  expect(guard('start', { dataDirectories })).toEqual(fails(path('more')));
});

test('data in a new place is accepted only if it moved there with its stamp', () => {
  establish();
  const moved = { dataDirectories: [path('moved'), path('log')], hasData: ['test', '-e', path('moved/rows')] };
  cpSync(path('data/rows'), path('moved/rows'));
  expect(guard('start', moved)).toEqual(fails('is not the data directory'));
  cpSync(path('data'), path('moved'), { recursive: true });
  expect(guard('start', moved)).toEqual({ status: 0, stderr: expect.stringContaining(`without ${path('data')}`) });
});

test('a start waits for a volume that systemd is still mounting', () => {
  establish();
  cpSync(path('data'), path('volume'), { recursive: true });
  blank('data');
  writeFileSync(path('bin/systemctl'), `#!/bin/sh\ntest -e ${path('data/rows')} || echo 7 srv.mount start running\n`);
  writeFileSync(path('bin/sleep'), `#!/bin/sh\ncp -aT ${path('volume')} ${path('data')}\n`);
  expect(guard('start')).toEqual(passes);
});

test('after a crash, even a copy with the current stamp is refused while its volume is missing', () => {
  const setMounted = (isMounted: boolean) =>
    writeFileSync(path('bin/mountpoint'), `#!/bin/sh\n${isMounted}\n`, { mode: 0o755 });
  writeFileSync(path('bin/findmnt'), '#!/bin/sh\necho /mnt/volume\n', { mode: 0o755 });
  establish();
  setMounted(false);
  expect(guard('start')).toEqual(fails('/mnt/volume, which is not mounted'));
  guard('stopped');
  expect(guard('check')).toEqual(fails('not mounted'));
  setMounted(true);
  expect(guard('start')).toEqual(passes);
  // After a clean stop, the data may move to another disk.
  guard('stopped');
  setMounted(false);
  expect(guard('start')).toEqual(passes);
});

test('refuses to start without a volume inside the data directory, until it is removed from fstab', () => {
  stub('findmnt', `[ "$1" != --fstab ] || printf '%s\\n' ${path('data/index')} ${path('data/unused')}`);
  stub('mountpoint', `[ "$2" = ${path('data/index')} ]`);
  establish();
  expect(guard('start')).toEqual(passes);
  guard('stopped');
  stub('mountpoint', 'false');
  expect(guard('start')).toEqual(fails('data/index, which is not mounted'));
  stub('findmnt', 'false');
  expect(guard('start')).toEqual(passes);
});

test('a new member does not start under a volume in fstab that is not mounted', () => {
  stub('findmnt', `[ "$3" = ${path('log')} ]`);
  expect(guard('start')).toEqual(fails('log is in /etc/fstab, but is not mounted'));
});

test('a new member does not start without a volume inside its data directory', () => {
  stub('findmnt', `[ "$2" = --list ] || [ "$3" = ${path('data/index')} ] && echo ${path('data/index')}`);
  expect(guard('start')).toEqual(fails('data/index is in /etc/fstab, but is not mounted'));
});

test.each(['log', 'data/index'])('a new member does not start while the mount unit of %s is inactive', (name) => {
  mkdirSync(path('units/local-fs.target.requires'), { recursive: true });
  writeFileSync(path('units/local-fs.target.requires/volume.mount'), `[Mount]\nWhere=${path(name)}\n`);
  expect(guard('start')).toEqual(fails(`${name} is not mounted`));
  stub('mountpoint', 'true');
  expect(guard('start')).toEqual(passes);
});

test('a reinstalled system refuses disks of different ages until the guard is reset', () => {
  writeFileSync(path('data/.rolecall-member'), 'a 10\n');
  writeFileSync(path('log/.rolecall-member'), 'a 9\n');
  expect(guard('check')).toEqual(passes);
  writeFileSync(path('log/.rolecall-member'), 'a 8\n');
  expect(guard('start')).toEqual(fails(`${path('log')} is an older copy`));
  guard('reset');
  expect(guard('start')).toEqual(passes);
});

test('several hosts can guard one network volume', () => {
  stub('stat', 'echo nfs');
  establish();
  writeFileSync(path('log/.rolecall-member'), 'another-host 7\n');
  expect(guard('start')).toEqual(passes);
  blank('log');
  expect(guard('start')).toEqual(fails('empty or missing'));
});

test('no resource of the guard restarts a service', () => {
  const services = startGuard(input()).before.filter(({ kind }) => kind === 'service');
  expect(services.map(({ params }) => params)).toEqual([{ name: 'rolecall-guard-db', enabled: true, running: true }]);
});

test('attributes the resources to the caller of startGuard', () => {
  const { before, after } = startGuard(input());
  expect(new Set([...before, after].map(({ source }) => source.file))).toEqual(new Set([import.meta.filename]));
});

test.each<[Partial<StartGuardInput>, string]>([
  [{ name: 'My DB' }, '`name` must start with a letter'],
  [{ unit: 'db' }, '`unit` must end with ".service"'],
  [{ dataDirectories: [] }, 'must not be empty'],
  [{ dataDirectories: ['data'] }, 'must be an absolute path'],
])('rejects %j', (overrides, message) => {
  expect(() => startGuard(input(overrides))).toThrow(message);
});
