// Host suites run rarely, so this checks without hosts that their sites still fit the roles and the SDK.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type { SiteDocument } from '@rolecall/protocol';
import { evaluate } from '@rolecall/roles/testing';
import { buildGraph } from '../../packages/controller/src/plan/graph/build-graph.ts';
import { dependencyFinder } from '../runner/dependencies.ts';
import { projectFiles, ROOT } from '../runner/files.ts';

/** Values for the sites that have required parameters. */
const PARAMETERS: Record<string, Record<string, string>> = {
  'examples/controllers/site.ts': { sha256: '0'.repeat(64) },
  'test/fleet/sites/any-role.ts': { role: 'docker', params: ':{}' },
  'test/fleet/sites/patroni.ts': { etcd: '0'.repeat(64) },
  'test/fleet/sites/releases.ts': { release: '1' },
  'test/fleet/sites/secret-stores.ts': { name: 'password' },
  'test/fleet/sites/wireguard.ts': { members: 'a+b+c' },
};

const NEEDS_ENROLLED_HOSTS = ['nothing_selected', 'not_known'];

const read = (file: string) => readFileSync(join(ROOT, file), 'utf8');
const files = projectFiles();
const dependenciesOf = dependencyFinder({ files, read });
const suites = files.filter((file) => /^test\/fleet\/.*\.(fleet|long)\.test\.ts$/.test(file));
const sites = [...new Set(suites.flatMap((suite) => [...dependenciesOf(suite)]))].filter(
  (file) => /^(examples|test\/fleet\/sites)\/(?!.*changed-).*\.ts$/.test(file) && /^export default/m.test(read(file)),
);

// A Terraform state is read only when a site is bundled.
const importable = sites.filter((file) => !read(file).includes('fromTerraform('));

test.each(importable)('%s has a valid graph and valid parameters', async (file) => {
  const call = evaluate((await import(join(ROOT, file))).default, PARAMETERS[file]);
  const site = call({ call: 'site' }) as unknown as SiteDocument;
  const graph = buildGraph({ site, labelsOf: (host) => site.hosts[host]?.labels ?? {}, documentFor: () => undefined });
  expect(graph.findings.filter(({ code }) => !NEEDS_ENROLLED_HOSTS.includes(code))).toEqual([]);
  // References have no value until a plan resolves them.
  const resolved = site.uses.filter(({ params }) => !/"\$(?!secret)\w+":/.test(JSON.stringify(params)));
  for (const { use, params } of resolved) call({ call: 'params', use, params });
});

const STRING = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/.source;
const FIRST_OF_PAIR = new RegExp(`\\[\\s*(${STRING}),|${STRING}|\`[^\`]*\``, 'g');

/** Returns the literal texts that a file replaces with `changedSite()`, or with the `site()` of a fleet. */
const replacedIn = (file: string): string[] =>
  [...read(file).matchAll(/(?:changedSite|\.site|\.siteOf)\((.*?)\)[;,]$/gms)]
    .flatMap(([, args = '']) => [...args.matchAll(FIRST_OF_PAIR)])
    .flatMap(([, literal]) => (literal === undefined ? [] : runInNewContext(literal)));

test('every text that a suite replaces is in one of its sites', () => {
  const replacements = suites.flatMap((suite) => {
    const dependencies = [...dependenciesOf(suite)];
    const sources = dependencies.filter((file) => sites.includes(file)).map(read);
    return dependencies
      .filter((file) => /^test\/.*\.ts$/.test(file))
      .flatMap(replacedIn)
      .map((text) => ({ suite, text, isFound: sources.some((source) => source.includes(text)) }));
  });
  expect(replacements.length).toBeGreaterThan(100);
  expect(replacements.filter(({ isFound }) => !isFound)).toEqual([]);
});
