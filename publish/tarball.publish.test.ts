import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AgentForHosts } from '../packages/agent/build/build-agent.ts';
import { runtimeFolder } from '../packages/agent/src/layout.ts';
import { checkPackage } from './check-package.ts';
import { ROOT, readJson } from './packages.ts';

const BUILD = "await (await import('./publish/program.ts')).buildProgram()";
const NPM_FLAGS = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
/** The first eight bytes of a 64-bit Mach-O file: its magic number and its processor. */
const MACH_O = { arm64: 'cffaedfe0c000001', x64: 'cffaedfe07000001' } as const;
/** `e_machine` in an ELF header. */
const ELF_MACHINES: Readonly<Record<string, number>> = { amd64: 62, arm64: 183 };

const { version } = readJson<{ version: string }>(join(ROOT, 'lerna.json'));
const directory = mkdtempSync(join(tmpdir(), 'rolecall-tarball-'));
const tarball = join(directory, `rolecall-${version}.tgz`);

const run = (program: string, ...args: readonly string[]): void =>
  void execFileSync(program, args, { cwd: ROOT, stdio: ['ignore', 'ignore', 'inherit'] });

beforeAll(() => {
  // `npm run release` tests the build that it has just made.
  if (process.env.PREBUILT !== '1') run(process.execPath, '--input-type=module', '--eval', BUILD);
  run('npm', 'pack', '--silent', '--pack-destination', directory, './dist/program');
}, 3_600_000);

afterAll(() => rmSync(directory, { recursive: true, force: true }));

test('works without the registry on the platform that built it', () => checkPackage(tarball, version));

describe.each([
  { cpu: 'arm64', isGlobal: true, modules: 'lib/node_modules', bin: 'bin', natives: 'rolecall/node_modules' },
  { cpu: 'x64', isGlobal: false, modules: 'node_modules', bin: 'node_modules/.bin', natives: '.' },
] as const)('installed for macOS on $cpu, with --global=$isGlobal', ({ cpu, isGlobal, modules, bin, natives }) => {
  const prefix = join(directory, cpu);
  const own = join(prefix, modules, 'rolecall/lib/node_modules');
  const node = join(prefix, modules, natives, `rolecall-node-darwin-${cpu}/bin/node`);

  beforeAll(() => {
    mkdirSync(prefix);
    const target = [`--global=${isGlobal}`, '--prefix', prefix, '--os=darwin', `--cpu=${cpu}`];
    run('npm', 'install', ...NPM_FLAGS, ...target, tarball);
  });
  afterAll(() => rmSync(prefix, { recursive: true, force: true }));

  test("has that platform's Node, esbuild and TypeScript, and downloads no other", () => {
    const resolve = (from: string, path: string) => createRequire(join(own, from, 'package.json')).resolve(path);
    const esbuild = resolve('esbuild', `@esbuild/darwin-${cpu}/bin/esbuild`);
    const tsc = join(resolve('typescript', `@typescript/typescript-darwin-${cpu}/package.json`), '../lib/tsc');
    for (const file of [node, esbuild, tsc]) {
      expect(file.startsWith(prefix)).toBe(true);
      expect([file, readFileSync(file).toString('hex', 0, 8)]).toEqual([file, MACH_O[cpu]]);
    }
    const nodes = readdirSync(join(prefix, modules, natives)).filter((name) => name.includes('node-'));
    expect(nodes).toEqual([`rolecall-node-darwin-${cpu}`]);
  });

  test('has Linux agents for both architectures', () => {
    const packed = join(own, '@rolecall/agent/packed');
    const { runtimes } = readJson<AgentForHosts>(join(packed, 'agent.json'));
    expect(runtimes.map(({ architecture }) => architecture)).toEqual(['amd64', 'arm64']);
    for (const { architecture, path, id } of runtimes) {
      const tree = join(prefix, architecture);
      run('dpkg-deb', '--extract', join(packed, path), tree);
      const elf = readFileSync(join(tree, runtimeFolder(id), 'node'));
      expect([elf.toString('latin1', 0, 4), elf.readUInt16LE(18)]).toEqual(['\x7fELF', ELF_MACHINES[architecture]]);
    }
  });

  test('starts that Node', () => {
    // A Mach-O file cannot run here.
    writeFileSync(node, '#!/bin/sh\necho "$@"\n');
    const { stdout } = spawnSync(join(prefix, bin, 'controller'), ['plan'], { encoding: 'utf8' });
    expect(stdout).toBe(`${own}/@rolecall/controller/bin/controller.js plan\n`);
  });
});
