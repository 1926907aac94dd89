import { mkdtempSync, readdirSync, realpathSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { decodeArchive } from '@rolecall/compiler/archive';
import { type Bundled, bundleSite } from '@rolecall/compiler/bundle-site';
import { openEvaluator } from './evaluator.ts';

const SITE = `import { readFileSync } from 'node:fs';
import { defineRole, defineSite, file, z } from '@rolecall/roles';

const greeting = readFileSync(new URL('./motd.txt', import.meta.url), 'utf8');
const motd = defineRole({
  name: 'motd',
  params: z.object({ text: z.string() }),
  resources: ({ params }) => [
    file('/etc/motd', { content: greeting + params.text }),
  ],
});

export default defineSite({
  name: 'example',
  hosts: { 'db-1': {} },
  use: () => {
    motd.on(['db-1'], { text: 'x' });
  },
});
`;
/** Long enough for file timestamps to be trusted, so that results are cached. */
const SETTLED_MS = 120;

describe('bundling a site without node_modules', () => {
  let dir: string;
  const cacheBefore = process.env.XDG_CACHE_HOME;
  const site = () => join(dir, 'site.ts');
  const hashOf = (bundled: Bundled) => (bundled.ok ? bundled.hash : undefined);

  beforeEach(async () => {
    dir = mkdtempSync(join(realpathSync(tmpdir()), 'rolecall-bundle-'));
    process.env.XDG_CACHE_HOME = join(dir, 'cache');
    writeFileSync(join(dir, 'motd.txt'), 'welcome ');
    writeFileSync(join(dir, 'other.txt'), 'not named by the site');
    writeFileSync(site(), SITE);
    await pause(SETTLED_MS);
  });
  afterEach(() => {
    if (cacheBefore === undefined) delete process.env.XDG_CACHE_HOME;
    else process.env.XDG_CACHE_HOME = cacheBefore;
    rmSync(dir, { recursive: true, force: true });
  });

  test('includes only referenced files, and maps locations back to the source', async () => {
    const bundled = await bundleSite(site());
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    const content = await bundled.content();
    expect(Object.keys(decodeArchive(content).files).filter((name) => name.startsWith('files/'))).toEqual([
      expect.stringMatching(/^files\/[0-9a-f]{32}\/motd\.txt$/),
    ]);
    const evaluations = { find: async () => undefined, keep: () => undefined };
    const evaluator = openEvaluator(content, { root: join(dir, 'bundles'), evaluations });
    const { uses } = await evaluator.ask({ call: 'site' });
    expect(uses[0]?.source).toEqual({ file: relative(process.cwd(), site()), line: 17, column: 10 });
    const [declared] = await evaluator.ask({
      call: 'resources',
      use: 'motd' as never,
      host: 'db-1' as never,
      params: { text: 'all' },
      peers: [{ name: 'db-1' as never, address: '192.0.2.1', labels: {}, facts: {} }],
      record: null,
      decided: {},
    });
    expect(declared).toMatchObject({ params: { content: 'welcome all' }, source: { line: 9, column: 5 } });
    await evaluator.close();
  });

  test('changes the hash only when the content of a referenced file changes', async () => {
    const first = hashOf(await bundleSite(site()));
    expect(first).toBeDefined();
    expect(hashOf(await bundleSite(site()))).toBe(first);
    utimesSync(site(), 1, 1);
    expect(hashOf(await bundleSite(site()))).toBe(first);
    writeFileSync(join(dir, 'other.txt'), 'still not named');
    expect(hashOf(await bundleSite(site()))).toBe(first);
    writeFileSync(join(dir, 'motd.txt'), 'Welcome ');
    expect(hashOf(await bundleSite(site()))).not.toBe(first);
  });

  test.each([
    ['has an error', 'const a = ;', 'Unexpected ";"', 1, 11],
    [
      'imports a missing module',
      "\nimport { a } from './gone.ts';\nexport default a;",
      'Could not resolve "./gone.ts"',
      2,
      19,
    ],
    ['exports nothing', 'export const a = 1;', 'missing default export: add `export default defineSite({ … })`', 1, 1],
    [
      'references a missing file',
      "export default\n  new URL('./gone.txt', import.meta.url);",
      './gone.txt is not a file: reference each file individually',
      2,
      3,
    ],
    [
      'writes a mode without 0o',
      'export default file("/m", {\n  mode: 644 });',
      'mode 644 is decimal (0o1204 in octal): use 0o644',
      2,
      9,
    ],
  ])('rejects a site that %s, with a source location', async (_, content, message, line, column) => {
    writeFileSync(site(), content);
    const bundled = await bundleSite(site());
    const at = { file: relative(process.cwd(), site()), line, column };
    expect(bundled).toMatchObject({ ok: false, findings: [{ message, at }] });
  });

  test('does not warn about process.env in a module that the site never uses', async () => {
    writeFileSync(join(dirname(site()), 'helper.ts'), 'export const home = () => process.env.HOME;');
    writeFileSync(site(), `import './helper.ts';\n${SITE}`);
    expect(await bundleSite(site(), null)).toMatchObject({ ok: true, hints: [] });
  });

  test('embeds parameters in the bundle, and warns about reading process.env', async () => {
    const withParameters = SITE.replace(
      'hosts: {',
      'parameters: z.object({ text: z.string(), times: z.number().default(1) }),\n  hosts: {',
    )
      .replace('use: () =>', 'use: ({ parameters: { text, times } }) =>')
      .replace("{ text: 'x' }", "{ text: text.repeat(times) + (process.env.HOME ?? '') }");
    writeFileSync(site(), withParameters);
    const textOf = async (given: Record<string, string> | null) => {
      const bundled = await bundleSite(site(), given);
      if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
      expect(bundled.hints).toMatchObject([{ code: 'no_environment', at: { line: 18, column: 53 } }]);
      const evaluations = { find: async () => undefined, keep: () => undefined };
      const evaluator = openEvaluator(await bundled.content(), { root: join(dir, 'bundles'), evaluations });
      try {
        const { name, uses } = await evaluator.ask({ call: 'site' });
        return uses[0]?.params.text ?? `only ${name}`;
      } finally {
        await evaluator.close();
      }
    };
    expect(await textOf({ text: 'a' })).toBe('a');
    expect(await textOf({ text: 'ab', times: '2' })).toBe('abab');
    expect(await textOf(null)).toBe('only example');
    await expect(textOf({})).rejects.toMatchObject({
      message: expect.stringContaining('missing parameter text'),
    });
  });

  test('fails to evaluate a module whose default export is not a site', async () => {
    writeFileSync(site(), 'export default { name: 1 };');
    const bundled = await bundleSite(site());
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    const evaluations = { find: async () => undefined, keep: () => undefined };
    const evaluator = openEvaluator(await bundled.content(), { root: join(dir, 'bundles'), evaluations });
    await expect(evaluator.ask({ call: 'site' })).rejects.toMatchObject({
      message: expect.stringContaining('the default export is not a site'),
      at: { file: relative(process.cwd(), site()), line: 1, column: 1 },
    });
    await evaluator.close();
  });

  test("bundles shared code once, separately from each site's own code", async () => {
    writeFileSync(site(), SITE);
    const other = join(dir, 'other.ts');
    writeFileSync(other, `${SITE}\n// another\n`);
    const archives = await Promise.all(
      [site(), other].map(async (path) => {
        const bundled = await bundleSite(path);
        if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
        return decodeArchive(await bundled.content()).files;
      }),
    );
    for (const files of archives) expect(Buffer.from(files['site.mjs'] ?? '', 'base64').length).toBeLessThan(20_000);
    const shared = archives.map((files) => Object.entries(files).filter(([name]) => name.startsWith('library/')));
    expect(shared[0]?.length).toBeGreaterThan(5);
    expect(shared[1]).toEqual(shared[0]);
    expect(readdirSync(join(dir, 'cache', 'rolecall', 'library'))).toHaveLength(1);
  });

  test('ignores a file reference in a comment', async () => {
    writeFileSync(site(), `// such as new URL('./gone.txt', import.meta.url)\n${SITE}`);
    expect((await bundleSite(site())).ok).toBe(true);
  });

  test('ignores a file reference in a string', async () => {
    writeFileSync(join(dir, 'site.ts'), `${SITE}\nexport const help = \`new URL('./gone.txt', import.meta.url)\`;\n`);
    expect((await bundleSite(join(dir, 'site.ts'))).ok).toBe(true);
  });

  test('reports a missing site file', async () => {
    expect(await bundleSite('gone/site.ts')).toEqual({
      ok: false,
      findings: [{ code: 'no_site', message: 'gone/site.ts: no such file', at: null }],
    });
  });
});
