import { join } from 'node:path';
import type { SiteDocument } from '@rolecall/protocol';
import type { Site } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { buildGraph } from './build-graph.ts';

const WIRE = join(import.meta.dirname, '../../../../../examples/wire/production.ts');

/** Returns a use's direct dependencies: its `after` list, and the uses whose outputs it references. */
const directDependencies = ({ after, params }: SiteDocument['uses'][number]): readonly string[] => [
  ...after.map((name) => name.split('.')[0] ?? ''),
  ...[...JSON.stringify(params).matchAll(/"\$output":\{"use":"([^"]+)"/g)].map(([, use]) => use ?? ''),
];

/** Checks the startup order of the Wire example. */
describe('the graph of the Wire example', () => {
  let uses: readonly string[];
  /** Returns a use's transitive dependencies. */
  let waitsFor: (use: string) => ReadonlySet<string>;

  beforeAll(async () => {
    const { default: site } = (await import(WIRE)) as { readonly default: Site };
    const call = evaluate(site);
    const document = call({ call: 'site' }) as unknown as SiteDocument;
    const graph = buildGraph({
      site: document,
      labelsOf: (host) => document.hosts[host]?.labels ?? {},
      documentFor: () => undefined,
    });
    expect(graph.findings).toEqual([]);
    uses = document.uses.map(({ use }) => use);
    const before = new Map(document.uses.map((use) => [use.use as string, directDependencies(use)]));
    waitsFor = (use) => {
      const found = new Set<string>();
      const walk = (name: string): void => {
        for (const dependency of before.get(name) ?? []) {
          if (!found.has(dependency)) {
            found.add(dependency);
            walk(dependency);
          }
        }
      };
      walk(use);
      return found;
    };
  });

  test('time sync comes first, then the base role, then everything else', () => {
    expect(waitsFor('time-sync').size).toBe(0);
    expect([...waitsFor('base')]).toEqual(['time-sync']);
    for (const use of uses.filter((name) => name !== 'time-sync' && name !== 'base')) {
      expect([use, [...waitsFor(use)]]).toEqual([use, expect.arrayContaining(['time-sync', 'base'])]);
    }
  });

  test('the asset host starts before the roles that download from it', () => {
    for (const use of ['cassandra', 'elasticsearch', 'minio', 'patroni', 'etcd', 'restund', 'kubernetes']) {
      expect([use, waitsFor(use).has('asset-host')]).toEqual([use, true]);
    }
  });

  test('databases and relays start in parallel', () => {
    const parallel = ['cassandra', 'elasticsearch', 'minio', 'patroni', 'restund'];
    for (const use of parallel) expect(parallel.filter((other) => waitsFor(use).has(other))).toEqual([]);
  });

  test.each(['cassandra', 'elasticsearch', 'minio', 'sft'])('%s starts behind its firewall', (use) => {
    expect(waitsFor(use)).toContain(`${use}-ports`);
  });

  test("Wire's charts wait for the cluster, and for the databases' names in it", () => {
    const before = ['etcd', 'kubernetes', 'cassandra', 'elasticsearch', 'minio', 'external-databases', 'helm'];
    expect([...waitsFor('helm-releases')]).toEqual(expect.arrayContaining(before));
  });
});
