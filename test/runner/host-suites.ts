import type { ArtifactName } from '../artifacts/recipes.ts';

/** The cost of a host suite. Estimates only decide the order of suites, and whether one still fits. */
export interface Cost {
  /** Rough duration on 2 cores, next to one other suite. */
  readonly minutes: number;
  /** Services that must be built or downloaded first. */
  readonly artifacts: readonly ArtifactName[];
}

/** The suites of `test:affected` that take more than a minute or need artifacts. */
export const COSTS: Readonly<Record<string, Cost>> = {
  'test/artifacts/artifacts.fleet.test.ts': { minutes: 1, artifacts: ['etcd', 'nofile'] },
  'test/fleet/abuse.fleet.test.ts': { minutes: 2, artifacts: [] },
  'test/fleet/base.fleet.test.ts': { minutes: 5, artifacts: [] },
  'test/fleet/cassandra-take-over.fleet.test.ts': { minutes: 1, artifacts: ['cassandra-5.0'] },
  'test/fleet/cassandra.fleet.test.ts': { minutes: 6, artifacts: ['cassandra-5.0', 'jmx-exporter'] },
  'test/fleet/drill.fleet.test.ts': { minutes: 2, artifacts: ['etcd'] },
  'test/fleet/elasticsearch.fleet.test.ts': { minutes: 4, artifacts: ['elasticsearch', 'nofile'] },
  'test/fleet/etcd.fleet.test.ts': { minutes: 3, artifacts: ['etcd'] },
  'test/fleet/everything.fleet.test.ts': { minutes: 3, artifacts: [] },
  'test/fleet/ledger.fleet.test.ts': { minutes: 2, artifacts: [] },
  'test/fleet/minio.fleet.test.ts': { minutes: 3, artifacts: ['minio', 'mc'] },
  'test/fleet/preparation.fleet.test.ts': { minutes: 2, artifacts: [] },
  'test/fleet/recipes.fleet.test.ts': { minutes: 2, artifacts: ['etcd'] },
  'test/fleet/restund.fleet.test.ts': { minutes: 2, artifacts: ['coturn'] },
};

export const costOf = (suite: string): Cost => COSTS[suite] ?? { minutes: 1, artifacts: [] };
