import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Declared } from '@rolecall/protocol';
import { openEvaluator } from './evaluator.ts';

const SITE = `import { defineRole, defineSite, file,
  fileNames, fileText as text, template, z } from '@rolecall/roles';

const web = defineRole({
  name: 'web',
  params: z.object({}),
  resources: ({ host }) => [
    file('/host', { content: text(\`files/\${host.name}.conf\`) }),
    file('/port', { content: PORT }),
    ...fileNames('files/conf.d/*.conf').map((name) => file(\`/\${name}\`, { content: text(name) })),
  ],
});
const PORT = template('files/port', { port: 80 });

export default defineSite({ name: 'example', hosts: { a: {} }, use: () => void web.on(['a']) });
`;
/** Long enough for file timestamps to be trusted, so that results are cached. */
const SETTLED_MS = 120;

describe('files that a site reads', () => {
  let dir: string;
  const cacheBefore = process.env.XDG_CACHE_HOME;
  const write = (name: string, text: string) => writeFileSync(join(dir, name), text);

  beforeEach(async () => {
    dir = mkdtempSync(join(realpathSync(tmpdir()), 'rolecall-files-'));
    process.env.XDG_CACHE_HOME = join(dir, 'cache');
    mkdirSync(join(dir, 'files', 'conf.d'), { recursive: true });
    write('files/a.conf', 'of a');
    write('files/port', 'listen {{ port }};');
    write('files/conf.d/1.conf', 'one');
    write('files/conf.d/1.txt', 'no');
    write('site.ts', SITE);
    await pause(SETTLED_MS);
  });
  afterEach(() => {
    if (cacheBefore === undefined) delete process.env.XDG_CACHE_HOME;
    else process.env.XDG_CACHE_HOME = cacheBefore;
    rmSync(dir, { recursive: true, force: true });
  });

  async function textsOn(host: string): Promise<Record<string, unknown>> {
    const bundled = await bundleSite(join(dir, 'site.ts'));
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    const evaluations = { find: async () => undefined, keep: () => undefined };
    const evaluator = openEvaluator(await bundled.content(), { root: join(dir, 'bundles'), evaluations });
    const peers = [{ name: host as never, address: '192.0.2.1', labels: {}, facts: {} }];
    try {
      const declared: readonly Declared[] = await evaluator.ask({
        ...{
          call: 'resources',
          use: 'web' as never,
          host: host as never,
          params: {},
          peers,
          record: null,
          decided: {},
        },
      });
      return Object.fromEntries(declared.map(({ key, params }) => [key, params.content]));
    } finally {
      await evaluator.close();
    }
  }

  test('are found by literal name, computed name and glob', async () => {
    const texts = { '/host': 'of a', '/port': 'listen 80;', '/files/conf.d/1.conf': 'one' };
    expect(await textsOn('a')).toEqual(texts);
    write('files/conf.d/2.conf', 'two');
    expect(await textsOn('a')).toEqual({ ...texts, '/files/conf.d/2.conf': 'two' });
  });

  test('produce an error with the directory and calling line if missing', async () => {
    const shown = relative(process.cwd(), dir);
    await expect(textsOn('b')).rejects.toMatchObject({
      message: expect.stringMatching(/^file files\/b\.conf not found: .*\/files contains a\.conf, /),
      at: { file: `${shown}/site.ts`, line: 8, column: 30 },
    });
  });

  test.each([
    ["template('files/prt',", 'file files/prt not found: ', { line: 13, column: 14 }],
    [`template(\`\${1}.conf\`,`, 'a computed file name must start with a literal directory', { line: 13, column: 14 }],
    [`template(\`gone/\${1}\`,`, 'gone is not a directory', { line: 13, column: 14 }],
  ])('rejects %s before the site runs', async (call, message, at) => {
    write('site.ts', SITE.replace("template('files/port',", call));
    const bundled = await bundleSite(join(dir, 'site.ts'));
    expect(bundled).toMatchObject({ ok: false, findings: [{ message: expect.stringContaining(message), at }] });
  });

  test('suggests fileText when a file is read in an unsupported way', async () => {
    const read = `readFileSync(new URL(\`./files/\${'port'}\`, import.meta.url), 'utf8')`;
    write(
      'site.ts',
      `import { readFileSync } from 'node:fs';\n${SITE.replace("template('files/port', { port: 80 })", read)}`,
    );
    await expect(textsOn('a')).rejects.toMatchObject({
      message: 'the site reads port, which is not in its bundle (sites run in an isolated directory)',
      hint: expect.stringContaining("fileText('FILE')"),
    });
  });
});
