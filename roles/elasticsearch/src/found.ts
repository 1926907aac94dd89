import { ask, type Host, programText, type RawAnswers, refuse, z } from '@rolecall/roles';
import { securityOf, urlOf } from './config.ts';
import { type FileSettings, FLATTEN, readFileSettings } from './file-settings.ts';
import { tryParseJson } from './json.ts';
import { inlineScripts } from './member-program.ts';
import { valuesOf } from './overview.ts';
import type { Params } from './params.ts';

export const FIND = [
  programText(new URL('./find.sh', import.meta.url)),
  programText(new URL('./find-replies.sh', import.meta.url)),
];

const setting = z.union([z.string(), z.array(z.string())]);
export type Setting = z.output<typeof setting>;

/** An unmanaged server's responses about its node, cluster state and health. */
const ExistingNodeInfo = z.object({
  node: z.object({
    cluster_name: z.string(),
    nodes: z.record(
      z.string(),
      z.object({
        name: z.string(),
        version: z.string(),
        roles: z.array(z.string()).default([]),
        transport_address: z.string().default(''),
        settings: z.record(z.string(), setting),
        plugins: z.array(z.object({ name: z.string() })).default([]),
        jvm: z.object({ mem: z.object({ heap_max_in_bytes: z.number() }) }),
      }),
    ),
  }),
  state: z.object({
    cluster_uuid: z.string(),
    master_node: z.string(),
    nodes: z.record(z.string(), z.object({ name: z.string() })),
  }),
  health: z.object({ status: z.string() }),
});

/** A running node's description of itself. */
export interface ExistingNodeInfo {
  readonly cluster: string;
  readonly id: string;
  readonly name: string;
  readonly version: string;
  readonly roles: readonly string[];
  /** Transport address and port. */
  readonly transport: string;
  readonly settings: Readonly<Record<string, Setting>>;
  readonly plugins: readonly string[];
  /** Heap size in bytes. */
  readonly heap: number;
  /** Names of all nodes in its cluster, including the master. */
  readonly nodes: readonly string[];
  readonly master: string;
  readonly status: string;
}

/** Servers on a host that this role does not manage. */
export interface Found {
  readonly runs: readonly { readonly user: string; readonly unit: string }[];
  /** Stopped units that would start a server. */
  readonly rests: readonly string[];
  /** Information from the server on the configured port, or null if none responds. */
  readonly told: ExistingNodeInfo | null;
  /** The configuration directories of the running servers, if their command lines name them. */
  readonly configDirectories?: readonly string[];
  /** The settings in the server's file, some of which its API hides. */
  readonly file?: FileSettings;
  /** Files with JVM options that the role does not manage. */
  readonly options?: readonly string[];
  /** Whether the server responds without a password. */
  readonly open?: boolean;
  /** The URLs that could not be queried, each with its error. */
  readonly failed?: readonly string[];
  /** Indexes without replicas. */
  readonly unreplicated?: readonly string[];
}

/** Searches a host for servers that this role does not manage. */
export function askFound(host: Host, params: Params) {
  const urls = [urlOf({ address: '127.0.0.1' }, params), urlOf(host, params)];
  const authority = securityOf(params)?.tls?.authorityFile ?? '';
  return ask.command(inlineScripts('find', FIND, [FLATTEN, authority, ...urls]), {
    reads: 'everything',
    timeoutMs: 60_000,
    parse: readFound,
  });
}

/** Parses the output of `find.sh`. Returns undefined if no server was found. */
export function readFound({ exitCode, stdout, stderr }: RawAnswers['command']): Found | undefined {
  const lines = stdout.split('\n').map((line) => line.split(' '));
  const runs = lines.flatMap(([tag, user = '', ...unit]) => (tag === 'runs' ? [{ user, unit: unit.join(' ') }] : []));
  const rests = lines.flatMap(([tag, unit = '']) => (tag === 'rests' ? [unit] : []));
  if (exitCode > 1 || exitCode < 0) {
    refuse(`the search for existing servers failed with exit code ${exitCode}: ${stderr.trim()}`, 'bad_answer');
  }
  if (runs.length + rests.length === 0) return undefined;
  const [configDirectories, unreplicated] = [valuesOf(stdout, 'conf'), valuesOf(stdout, 'unreplicated')];
  return {
    runs,
    rests,
    told: readTold(lines),
    file: readFileSettings(valuesOf(stdout, 'file')),
    options: valuesOf(stdout, 'options'),
    open: lines.some(([tag]) => tag === 'open'),
    failed: valuesOf(stdout, 'failed'),
    ...(configDirectories.length === 0 ? {} : { configDirectories }),
    ...(unreplicated.length === 0 ? {} : { unreplicated }),
  };
}

function readTold(lines: readonly (readonly string[])[]): ExistingNodeInfo | null {
  const responses = lines.flatMap(([tag, what = '', ...json]) =>
    tag === 'says' ? [[what, tryParseJson(json.join(' '))]] : [],
  );
  const result = ExistingNodeInfo.safeParse(Object.fromEntries(responses));
  if (!result.success) return null;
  const { node, state, health } = result.data;
  const [own] = Object.values(node.nodes);
  if (own === undefined) return null;
  return {
    cluster: node.cluster_name,
    id: state.cluster_uuid,
    name: own.name,
    version: own.version,
    roles: own.roles,
    transport: own.transport_address,
    settings: own.settings,
    plugins: own.plugins.map(({ name }) => name),
    heap: own.jvm.mem.heap_max_in_bytes,
    nodes: Object.values(state.nodes).map(({ name }) => name),
    master: state.nodes[state.master_node]?.name ?? '',
    status: health.status,
  };
}
