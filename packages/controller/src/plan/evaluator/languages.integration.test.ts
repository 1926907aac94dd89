import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { openEvaluator } from './evaluator.ts';

/** Returns a site's error message for an invalid parameter. */
async function errorOf(firstLine: string) {
  const dir = mkdtempSync(join(tmpdir(), 'rolecall-languages-'));
  const text = `import { defineRole, defineSite, z } from '@rolecall/roles';
    ${firstLine}
    const role = defineRole({ name: 'one', params: z.object({ port: z.number() }), resources: () => [] });
    export default defineSite({ name: 'site', hosts: { a: {} }, use: () => void role.on(['a'], { port: 1 }) });`;
  writeFileSync(join(dir, 'site.ts'), text);
  const bundled = await bundleSite(join(dir, 'site.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  const content = await bundled.content();
  const site = openEvaluator(content, {
    root: dir,
    evaluations: { find: async () => undefined, keep: () => undefined },
  });
  const said = await site.ask({ call: 'params', use: 'one' as never, params: { port: 'x' } }).catch(String);
  await site.close();
  rmSync(dir, { recursive: true });
  return said;
}

test("a site can use zod's other locales", async () => {
  const [english, french] = [await errorOf(''), await errorOf('z.config(z.locales.fr());')];
  expect(english).toContain('port: Invalid input');
  expect(french).toContain('port: Entrée invalide');
});
