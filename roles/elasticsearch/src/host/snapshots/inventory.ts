// Lists a cluster's contents. The cluster state is the only source that all versions share, and that includes hidden
// and system indexes.
import { runningVersion } from '../api/client.ts';
import {
  anything,
  type Decoder,
  field,
  flag,
  integer,
  listOrEmpty,
  mapOf,
  mapOrEmpty,
  optional,
  shape,
  text,
} from '../api/decode.ts';
import type { SnapshotSession } from './api.ts';

export interface Cluster {
  readonly uuid: string;
  readonly name: string;
  readonly product: string;
  readonly version: string;
}

export interface Index {
  readonly uuid: string;
  readonly isClosed: boolean;
  readonly isSystem: boolean;
  readonly aliases: readonly string[];
}

export interface Stream {
  readonly isSystem: boolean;
  readonly indexes: readonly string[];
}

export async function identifyCluster({ api, settings }: SnapshotSession): Promise<Cluster> {
  const state = await api.get('/_cluster/state/version', shape({ cluster_uuid: text, cluster_name: text }));
  return {
    uuid: state.cluster_uuid,
    name: state.cluster_name,
    product: settings.product,
    version: await runningVersion(api),
  };
}

/**
 * The version of the cluster state is the only counter that covers the whole cluster. Elasticsearch 6 resets it when all
 * nodes restart.
 */
export const positionOf = async ({ api }: SnapshotSession, { version }: Cluster): Promise<number> =>
  version.startsWith('6.') ? 0 : api.get('/_cluster/state/version', field('version', integer));

/** Also requires the cluster's ID, so that an empty reply is not mistaken for an empty cluster. */
async function readMetadata<T>({ api }: SnapshotSession, paths: readonly string[], metadata: Decoder<T>): Promise<T> {
  const filter = ['cluster_uuid', ...paths.map((path) => `metadata.${path}`)].join(',');
  return (await api.get(`/_cluster/state/metadata?filter_path=${filter}`, shape({ cluster_uuid: text, metadata })))
    .metadata;
}

const Index: Decoder<Index> = (value, at) => ({
  uuid: field('settings.index.uuid', text)(value, at),
  isClosed: field('state', text)(value, at) === 'close',
  isSystem: field('system', optional(flag))(value, at) === true,
  aliases: field('aliases', listOrEmpty(text))(value, at).toSorted(),
});

export function listIndexes(session: SnapshotSession): Promise<ReadonlyMap<string, Index>> {
  const paths = ['state', 'system', 'aliases', 'settings.index.uuid'].map((path) => `indices.*.${path}`);
  return readMetadata(session, paths, field('indices', mapOrEmpty(Index)));
}

const Stream: Decoder<Stream> = (value, at) => ({
  isSystem: field('system', optional(flag))(value, at) === true,
  indexes: ['indices', 'failure_indices'].flatMap((key) =>
    field(key, listOrEmpty(field('index_name', text)))(value, at),
  ),
});

export const listStreams = (session: SnapshotSession): Promise<ReadonlyMap<string, Stream>> =>
  readMetadata(session, ['data_stream.data_stream'], field('data_stream.data_stream', mapOrEmpty(Stream)));

const keys: Decoder<readonly string[]> = (value, at) => [...mapOrEmpty(anything)(value, at).keys()];

/** `only` selects one small part of each definition, to keep the reply short. */
const DEFINITIONS = [
  { kind: 'template', path: 'templates', only: '.*.order', names: keys },
  { kind: 'index template', path: 'index_template.index_template', only: '.*.index_patterns', names: keys },
  { kind: 'component template', path: 'component_template.component_template', only: '', names: keys },
  { kind: 'pipeline', path: 'ingest.pipeline', only: '.id', names: listOrEmpty(field('id', text)) },
  { kind: 'script', path: 'stored_scripts', only: '.*.lang', names: keys },
];

/** Returns names such as "template logs". */
export const listDefinitions = (session: SnapshotSession): Promise<readonly string[]> =>
  readMetadata(
    session,
    DEFINITIONS.map(({ path, only }) => path + only),
    (value, at) =>
      DEFINITIONS.flatMap(({ kind, path, names }) =>
        field(path, names)(value, at).map((name) => `${kind} ${name}`),
      ).sort(),
  );

export const persistentSettings = ({ api }: SnapshotSession): Promise<ReadonlyMap<string, unknown>> =>
  api.get('/_cluster/settings?flat_settings=true', field('persistent', mapOf(anything)));

export const setPersistent = ({ api }: SnapshotSession, persistent: object): Promise<void> =>
  api.change('PUT', '/_cluster/settings', { persistent });
