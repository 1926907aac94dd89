import { inProgress, type RawAnswers, type Until, z } from '@rolecall/roles';
import { tryParseJson } from './json.ts';

/** A node's report on itself and its cluster, as assembled by the member script. */
const Look = z.object({
  /** `cluster_uuid` is `_na_` until the node has joined a cluster. */
  node: z.object({ cluster_name: z.string(), cluster_uuid: z.string() }),
  /** Null if the node has no master. */
  state: z
    .object({
      master_node: z.string(),
      nodes: z.record(z.string(), z.object({ name: z.string() })),
    })
    .nullable(),
  /** Version of the running server. Empty if unknown. */
  version: z.string(),
});

/** A cluster, as seen by one of its nodes. */
export interface Cluster {
  /** Name of the master node. */
  readonly master: string;
  /** Names of all current nodes. */
  readonly nodes: readonly string[];
}

export interface Node {
  /** Cluster name. */
  readonly cluster: string;
  /** Cluster UUID, or null if the node has never joined one. */
  readonly id: string | null;
  /** The node's view of the cluster, or null if it has no master. */
  readonly sees: Cluster | null;
  /** Running version, or null if unknown. */
  readonly version: string | null;
  /** Set if the node is running with an expired certificate. It cannot be queried until that is renewed. */
  readonly ended?: true;
}

const clusterOf = ({ state }: z.output<typeof Look>): Cluster | null =>
  state === null
    ? null
    : {
        master: state.nodes[state.master_node]?.name ?? '',
        nodes: Object.values(state.nodes)
          .map(({ name }) => name)
          .sort(),
      };

const CERTIFICATE_EXPIRED: Node = { cluster: '', id: null, sees: null, version: null, ended: true };

/** Parses a node's report. Returns undefined if the node does not respond. */
export function readNode({ exitCode, stdout, stderr }: RawAnswers['command']): Node | undefined {
  if (exitCode !== 0) return stderr.includes('certificate has expired') ? CERTIFICATE_EXPIRED : undefined;
  const report = Look.safeParse(tryParseJson(stdout));
  if (!report.success) return undefined;
  const { cluster_name, cluster_uuid } = report.data.node;
  const id = cluster_uuid === '_na_' ? null : cluster_uuid;
  return { cluster: cluster_name, id, sees: clusterOf(report.data), version: report.data.version || null };
}

/**
 * Evaluates `elasticsearch-member whole NODES moved`. Returns true if the cluster is healthy, or else the reason, with
 * recovery progress if available.
 */
export const isWhole: Until<RawAnswers['command']> = ({ exitCode, stdout }) => {
  if (exitCode === 0) return true;
  const lines = stdout.trim().split('\n');
  const moved = /^moved (\d+)$/.exec(lines.at(-1) ?? '')?.[1];
  const reason = (moved === undefined ? lines : lines.slice(0, -1)).join('\n') || 'the node is not responding';
  return moved === undefined ? reason : inProgress(reason, Number(moved));
};

/** Returns the members in a node's member.conf, or undefined if an older release of the role wrote it. */
export const readMembers = ({ content }: RawAnswers['file']): readonly string[] | undefined =>
  /^members='(.+)'$/m.exec(content)?.[1]?.split(' ');

/** A host's record of the cluster that it joined. */
export interface Origin {
  readonly cluster: string;
  readonly id: string;
  readonly node: string;
}

/** Parses the origin file. Returns undefined if a field is missing. */
export function readOrigin({ content }: RawAnswers['file']): Origin | undefined {
  const value = (key: string): string | undefined => new RegExp(`^${key}=(\\S+)$`, 'm').exec(content)?.[1];
  const [cluster, id, node] = [value('cluster'), value('id'), value('node')];
  return cluster === undefined || id === undefined || node === undefined ? undefined : { cluster, id, node };
}
