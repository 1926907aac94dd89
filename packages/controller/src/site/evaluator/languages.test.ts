import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleSite } from '../bundle/bundle-site.ts';
import { openEvaluator } from './evaluator.ts';

/** The size of a site's bundle, and what the site says of a wrong parameter. */
async function tried(firstLine: string) {
  const folder = mkdtempSync(join(tmpdir(), 'rolecall-languages-'));
  const text = `import { defineRole, defineSite, z } from '@rolecall/roles';
    ${firstLine}
    const role = defineRole({ name: 'one', params: z.object({ port: z.number() }), resources: () => [] });
    export default defineSite({ name: 'site', hosts: { a: {} }, use: () => void role.on(['a'], { port: 1 }) });`;
  writeFileSync(join(folder, 'site.ts'), text);
  const bundled = await bundleSite(join(folder, 'site.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  const content = await bundled.content();
  const site = openEvaluator(content, { root: folder, evaluations: { find: () => undefined, keep: () => undefined } });
  const said = await site.ask({ call: 'params', use: 'one' as never, params: { port: 'x' } }).catch(String);
  await site.close();
  rmSync(folder, { recursive: true });
  return { size: content.length, said };
}

test("zod's other languages come only with a site that may use them", async () => {
  const [english, french] = [await tried(''), await tried('z.config(z.locales.fr());')];
  expect(english.said).toContain('port: Invalid input');
  expect(french.said).toContain('port: Entrée invalide');
  // A difference, because a ratio would also measure how large the SDK is.
  expect(french.size - english.size).toBeGreaterThan(295_000);
}, 60_000);
