import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { jest } from '@jest/globals';
import { checkTypes } from './check-types.ts';
import { Compiler } from './compiler.ts';
import { findingOf } from './finding.ts';

const siteWith = (params: string): string => `import { defineRole, defineSite, z } from '@rolecall/roles';

const motd = defineRole({ name: 'motd', params: z.object({ text: z.string() }), resources: () => [] });
export default defineSite({
  name: 'example',
  hosts: { 'db-1': {} },
  use: () => {
    motd.on(['db-1'], { ${params} });
  },
});
`;

describe('type-checking a site without package.json or node_modules', () => {
  let dir: string;
  const cacheBefore = process.env.XDG_CACHE_HOME;
  const site = () => join(dir, 'site.ts');

  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'rolecall-types-'));
    process.env.XDG_CACHE_HOME = join(dir, 'cache');
  });
  afterEach(() => {
    if (cacheBefore === undefined) delete process.env.XDG_CACHE_HOME;
    else process.env.XDG_CACHE_HOME = cacheBefore;
    rmSync(dir, { recursive: true, force: true });
  });

  test('reports a misspelled parameter with its location, until it is fixed', async () => {
    writeFileSync(site(), siteWith("txet: 'x'"));
    const at = { file: relative(process.cwd(), site()), line: 8, column: 25 };
    expect(await checkTypes(site())).toEqual([{ code: 'TS2353', message: expect.stringContaining("'txet'"), at }]);
    writeFileSync(site(), siteWith("text: 'x'"));
    expect(await checkTypes(site())).toEqual([]);
  });

  test('reports correct columns after multibyte characters, and reports syntax errors', async () => {
    writeFileSync(site(), `/* é€😀 */ const n: number = '😀';\nconst =`);
    const [wrong, broken] = await checkTypes(site());
    expect([wrong, broken].map((finding) => finding?.at?.line)).toEqual(expect.arrayContaining([1, 2]));
    expect([wrong, broken].find((finding) => finding?.code === 'TS2322')?.at?.column).toBe(18);
  });

  test('checks imported roles too', async () => {
    writeFileSync(site(), siteWith("text: 'x'").replace('\n', "\nimport './role.ts';\n"));
    writeFileSync(join(dir, 'role.ts'), "export const port: number = 'x';\n");
    expect(await checkTypes(site())).toMatchObject([{ code: 'TS2322', at: { line: 1, column: 14 } }]);
  });

  async function checkedFiles(path: string): Promise<readonly unknown[]> {
    using ask = jest.spyOn(Compiler.prototype, 'ask');
    expect(await checkTypes(path)).toEqual([]);
    return ask.mock.calls.flatMap(([method, params]) =>
      method === 'getSemanticDiagnostics' ? (params as { files: string[] }).files : [],
    );
  }

  test("checks a bundled role's parameters, but not its sources", async () => {
    writeFileSync(site(), "import '@rolecall/redis';");
    expect(await checkedFiles(site())).toEqual([site()]);
    writeFileSync(site(), "import { redis } from '@rolecall/redis';\nredis.on('db-1', { maxMemroy: 1 });");
    expect(await checkTypes(site())).toMatchObject([{ message: expect.stringContaining('maxMemroy') }]);
  });

  test('checks a site that is inside one of our packages', async () => {
    const path = join(import.meta.dirname, '../../../controller/src/testing/sites/versions.ts');
    expect(await checkedFiles(path)).toContain(path);
  });

  test("allows Node's file system API", async () => {
    const reading =
      "import { readFileSync } from 'node:fs';\nconst text: string = readFileSync(import.meta.filename, 'utf8');";
    writeFileSync(site(), `${reading}\n${siteWith('text')}`);
    expect(await checkTypes(site())).toEqual([]);
  });

  test('does not recheck an unchanged site', async () => {
    writeFileSync(site(), siteWith("text: 'x'"));
    await pause(120);
    await checkTypes(site());
    const [entry] = readdirSync(join(dir, 'cache', 'rolecall', 'made'));
    const written = () => statSync(join(dir, 'cache', 'rolecall', 'made', String(entry))).mtimeMs;
    const before = written();
    await checkTypes(site());
    expect(written()).toBe(before);
  });
});

test('keeps the first sentence of an error and its suggestion', () => {
  const text = "Type 'number' is not assignable to type 'string'. And more.";
  expect(findingOf({ pos: 0, code: 2322, category: 1, text }, '/home/me')).toEqual({
    code: 'TS2322',
    message: "Type 'number' is not assignable to type 'string'.",
    at: null,
  });
  const guessed = "'txet' does not exist in type 'Params'. Did you mean to write 'text'?";
  expect(findingOf({ pos: 0, code: 2561, category: 1, text: guessed }, '/home/me').message).toBe(guessed);
  const long = guessed.replace('Params', `Params<{ size: ${'number | '.repeat(9)}... 5 more ...; }>`);
  expect(findingOf({ pos: 0, code: 2561, category: 1, text: long }, '/home/me').message).toMatch(
    /^'txet' does not exist in type 'Params<\{ size: number [^']*…'\. Did you mean to write 'text'\?$/,
  );
});

test('rejects immediately if the compiler exits before responding', async () => {
  using compiler = new Compiler('/no/such/folder');
  await expect(compiler.ask('createSnapshot', {})).rejects.toMatchObject({ code: 'compiler' });
  await expect(compiler.ask('createSnapshot', {})).rejects.toMatchObject({ code: 'compiler' });
});

test('rejects if the compiler returns an error', async () => {
  using compiler = new Compiler(tmpdir());
  await expect(compiler.ask('noSuchMethod', {})).rejects.toMatchObject({ code: 'compiler' });
});
