import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { decodeArchive } from './archive.ts';
import { buildSite } from './build.ts';

const root = mkdtempSync(join(tmpdir(), 'rolecall-programs-'));
afterAll(() => rmSync(root, { recursive: true }));

const SITE = `import { hostProgram } from '@rolecall/roles';
export default hostProgram('shop', new URL('./shop.program.ts', import.meta.url));`;
const PROGRAM = `import { defineProgram } from '@rolecall/roles/program';
import greeting from 'greeting';
export default defineProgram({ actions: {
  greet: async ({ print, settings, args }) => print([greeting, settings.name, ...args].join(' ')),
  deny: async () => false,
  leak: async ({ secret }) => { throw new Error('wrong password ' + await secret('password')); },
  hang: () => new Promise(() => {}),
  flood: async ({ print }) => { setInterval(() => {}, 1000); print('x'.repeat(900_000)); },
  slow: async ({ run }) => { await run(['sh', '-c', 'sleep 20 & wait'], { timeout: '1s', check: false }); },
  stray: async ({ secret }) => { const text = await secret('password'); for (const _ of [1, 2]) Promise.reject(text); },
  orphan: async ({ run, args }) => { await run(['sh', '-c', 'flock "$0" sleep 600 &', ...args], { timeout: '1s' }); },
} });`;

async function bundle(directory: string, library = "module.exports = 'hello';") {
  const files = {
    [`${directory}/site.ts`]: SITE,
    [`${directory}/shop.program.ts`]: PROGRAM,
    'node_modules/greeting/index.js': library,
    'node_modules/greeting/addon.node': '',
    'node_modules/greeting/package.json': '{"name":"greeting","version":"1.2.3"}',
    'node_modules/greeting/LICENSE': 'Free for all */',
    'shop.json': '{"name":"world"}',
    'shop.password.secret': 'example-password',
  };
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  const built = await buildSite(join(root, directory, 'site.ts'), root, {});
  if (!built.ok) throw new Error(built.findings[0]?.message);
  const entry = Object.entries(decodeArchive(built.archive).files).find(([name]) => name.startsWith('programs/'));
  return Buffer.from(entry?.[1] ?? '', 'base64').toString();
}

beforeAll(async () => writeFileSync(join(root, 'main.cjs'), await bundle('site')));

const run = (...args: string[]) =>
  spawnSync(process.execPath, [join(root, 'main.cjs'), join(root, 'shop'), ...args], { encoding: 'utf8' });

test('a program is the same wherever it is bundled, and names its libraries', async () => {
  const code = await bundle('site');
  expect(await bundle('another/deeper/place')).toBe(code);
  expect(code).toContain('greeting 1.2.3\n\nFree for all');
});

test('a native addon is refused', async () => {
  await expect(bundle('site', "module.exports = require('./addon.node');")).rejects.toThrow('native addon');
});

test('a task gets its settings, arguments and libraries', () => {
  expect(run('greet', '--help')).toMatchObject({ status: 0, stdout: 'hello world --help\n', stderr: '' });
});

test('a program exits despite open handles, once all its output is written', () => {
  expect(run('flood').stdout.length).toBe(900_001);
});

test.each([
  ['deny', 1, ''],
  ['leak', 1, 'wrong password [secret]\n'],
  ['stray', 1, expect.not.stringContaining('example-password')],
  ['hang', 1, 'the task stopped without finishing\n'],
  ['slow', 1, 'sh -c sleep 20 & wait timed out after 1s\n'],
  ['toString', 64, 'shop has no task "toString". Its tasks are: greet, deny, leak, hang, flood, slow, stray, orphan\n'],
])('the task %s exits with %i', (task, status, stderr) => {
  expect(run(task)).toMatchObject({ status, stderr });
});

test("a timeout fails the task, and also ends the command's children", () => {
  const lock = join(root, 'lock');
  expect(run('orphan', lock)).toMatchObject({ status: 1, stderr: expect.stringContaining('timed out') });
  expect(spawnSync('flock', ['--wait', '120', lock, 'true']).status).toBe(0);
});

test('a task fails if its output does not fit into a file', () => {
  const script = 'ulimit -f 1; "$0" main.cjs shop flood >output';
  const { status, stderr } = spawnSync('sh', ['-c', script, process.execPath], { cwd: root, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('EFBIG') });
});
