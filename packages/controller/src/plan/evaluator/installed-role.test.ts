import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { openEvaluator } from './evaluator.ts';

const role = (name: string) => `defineRole({ name: '${name}', params: z.object({}),
  resources: () => [directory('/srv/${name}')] })`;
const SDK = "import { defineRole, defineSite, directory, z } from '@rolecall/roles';";

test("a resource points to the line that uses an installed role, or to its own line in the site's role", async () => {
  const dir = mkdtempSync(join(tmpdir(), 'rolecall-installed-'));
  mkdirSync(join(dir, 'node_modules/shop'), { recursive: true });
  writeFileSync(join(dir, 'node_modules/shop/index.js'), `${SDK}\nexport const shop = ${role('shop')};`);
  const site = `${SDK}
    import { shop } from 'shop';
    const own = ${role('own')};
    export default defineSite({ name: 'site', hosts: { a: {} }, use() {
      shop.on(['a'], {});
      own.on(['a'], {});
    } });`;
  writeFileSync(join(dir, 'site.ts'), site);
  const bundled = await bundleSite(join(dir, 'site.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  const evaluations = { find: async () => undefined, keep: () => undefined };
  const evaluator = openEvaluator(await bundled.content(), { root: dir, evaluations });
  const sourceOf = async (use: string) => {
    const peers = [{ name: 'a', address: '192.0.2.1', labels: {}, facts: {} }];
    const call = { call: 'resources', use, host: 'a', params: {}, peers, record: null, decided: {} };
    return (await evaluator.ask<'resources'>(call as never))[0]?.source;
  };
  try {
    expect(await sourceOf('shop')).toMatchObject({ file: expect.stringMatching(/site\.ts$/), line: 6 });
    expect(await sourceOf('own')).toMatchObject({ file: expect.stringMatching(/site\.ts$/), line: 4 });
  } finally {
    await evaluator.close();
    rmSync(dir, { recursive: true });
  }
});
