import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Site } from '@rolecall/roles';
import * as roles from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { checkTypes } from './types/check-types.ts';

const DOCS = join(import.meta.dirname, '../../../docs/how-to');
const PAGES = ['sites/files-variables-loops.md', 'sites/outputs.md', 'ansible/ansible-equivalents.md'];
/** Files that the snippets refer to. */
const FILES = {
  'files/motd': 'Welcome.\n',
  'files/a.conf': 'a\n',
  'files/sysctl.d/1.conf': '1\n',
  'files/shop.conf': 'listen {{ port }}; proxy_pass http://{{ app.address }};\n',
};

/** Roles that the snippets use without defining them. */
const ASSUMED = `const web = defineRole({ name: 'web', params: z.object({ clients: z.array(z.string()).optional() }), resources: () => [] });
const db = defineRole({ name: 'db', params: z.object({ password: secretParam().optional() }), resources: () => [] });
const app = defineRole({
  name: 'app',
  params: z.object({ version: z.string(), workers: z.number().optional() }),
  resources: () => [],
});
`;

/** Wraps a TypeScript snippet in a function that returns a site, or a role's resources for a host. */
function asFunction(code: string, index: number): string {
  const body = code
    .replace(/^import .*\n/gm, '')
    .replace(/^export default /gm, 'return ')
    .replace(/^export /gm, '');
  const isSite = /^export default /m.test(code);
  if (isSite) return `export const site${index} = (): Site => {\n${body}};\n`;
  if (/^\w+\.on\(/m.test(body)) {
    const use = `({ secret, host }) => {\n${body}}`;
    return `export const site${index} = (): Site => defineSite({ name: 'x', hosts: { 'db-1': {}, 'app-1': {}, 'web-1': { labels: { tier: 'web' } } }, use: ${use} });\n`;
  }
  const rest = /^return /m.test(body) ? '' : 'return [];\n';
  return `export const resources${index} = ({ host }: { host: NetworkedHost }): unknown => {\n${body}${rest}};\n`;
}

/** A host with just the facts that the snippets use. */
const HOST = {
  name: 'a',
  address: '192.0.2.1',
  labels: { tier: 'web' },
  facts: { mem: { total: 4e9 }, os: { codename: 'bookworm' } },
};

test("type-checks and runs the snippets in the site author's docs", async () => {
  const dir = mkdtempSync(join(DOCS, 'changed-'));
  try {
    for (const [name, text] of Object.entries(FILES)) {
      mkdirSync(join(dir, name, '..'), { recursive: true });
      writeFileSync(join(dir, name), text);
    }
    const snippets = PAGES.flatMap((page) =>
      [...readFileSync(join(DOCS, page), 'utf8').matchAll(/^```ts\n(.*?)^```/gms)].map(([, code = '']) => code),
    );
    const names = Object.keys(roles).filter((name) => name !== 'default');
    const module = `import { ${names.join(', ')}, type NetworkedHost, type Site, type SiteInput } from '@rolecall/roles';\n${ASSUMED}${snippets.map(asFunction).join('')}`;
    const path = join(dir, 'all.ts');
    writeFileSync(path, module);
    const errors = (await checkTypes(path)).map(
      ({ message, at }) => `${message} ${module.split('\n')[(at?.line ?? 0) - 1]}`,
    );
    expect(errors).toEqual([]);
    const all: Record<string, (context?: object) => unknown> = await import(path);
    const sites = Object.keys(all).filter((name) => name.startsWith('site'));
    expect(sites.length).toBeGreaterThan(5);
    for (const name of sites) {
      const site = all[name]?.() as Site;
      evaluate(site, site.input.parameters === undefined ? {} : { version: '1.4' })({ call: 'site' });
    }
    for (const [name, run] of Object.entries(all)) if (name.startsWith('resources')) run({ host: HOST });
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
