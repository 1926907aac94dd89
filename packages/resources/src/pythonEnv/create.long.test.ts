import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createCommand } from './create.ts';

const MAKE_WHEEL = String.raw`
import sys, zipfile
name = 'tool-' + sys.argv[1]
with zipfile.ZipFile(name + '-py3-none-any.whl', 'w') as wheel:
    wheel.writestr('tool.py', 'def main(): print(%s, main.__code__.co_filename)' % sys.argv[1])
    wheel.writestr(name + '.data/data/share/notes', '')
    wheel.writestr(name + '.dist-info/METADATA', 'Metadata-Version: 2.1\nName: tool\nVersion: ' + sys.argv[1])
    wheel.writestr(name + '.dist-info/WHEEL', 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any')
    wheel.writestr(name + '.dist-info/entry_points.txt', '[console_scripts]\ntool = tool:main')
    wheel.writestr(name + '.dist-info/RECORD', '')
`;

const root = mkdtempSync(join(tmpdir(), 'python-'));
const at = (name: string): string => join(root, name);
const env = { PATH: process.env.PATH, PIP_NO_INDEX: '1', PIP_FIND_LINKS: root, PIP_CONFIG_FILE: '/dev/null' };
const run = ([file = '', ...args]: readonly string[], input = ''): string =>
  execFileSync(file, args, { cwd: root, env, input, encoding: 'utf8', stdio: 'pipe' });
const publish = (version: string) => run(['python3', '-c', MAKE_WHEEL, version]);

/** Creates an environment whose requirements file includes another one. Returns its origin and the tool's version. */
function create(name: string, requirement = 'tool'): string {
  mkdirSync(at(name));
  writeFileSync(at('nested.txt'), requirement);
  const params = { path: at(name), python: 'python3', packages: [], requirements: at('requirements.txt') };
  const { argv, input } = createCommand(params, at('cache'));
  const origin = run(argv, input).includes('Reused') ? 'reused' : 'installed';
  const output = run([at(`${name}/bin/tool`)]);
  expect(output).toContain(at(`${name}/lib`));
  return `${origin} ${output[0]}`;
}

beforeAll(() => {
  mkdirSync(at('cache'));
  writeFileSync(at('requirements.txt'), '-r nested.txt');
  publish('1');
});
afterAll(() => rmSync(root, { recursive: true }));

test('reuses the packages of an environment that has since been deleted', () => {
  expect(create('first')).toBe('installed 1');
  rmSync(at('first'), { recursive: true });
  expect(create('second')).toBe('reused 1');
  expect(existsSync(at('second/share/notes'))).toBe(true);
  expect(run([at('second/bin/pip'), '--version'])).toContain(at('second/lib'));
});

test('installs a newer version of an unpinned package', () => {
  publish('2');
  expect(create('newer')).toBe('installed 2');
});

test('ignores a damaged copy', () => {
  for (const file of globSync(at('cache/*/env/lib/*/site-packages/tool.py'))) writeFileSync(file, '');
  expect(create('damaged')).toBe('installed 2');
});

test('follows a change to an included file, and does not cache a package from a path', () => {
  expect(create('local', './tool-1-py3-none-any.whl')).toBe('installed 1');
  expect(readdirSync(at('cache'))).toEqual([]);
});

test("fails with pip's error", () => {
  expect(() => create('missing', 'tool==9')).toThrow('No matching distribution');
});
