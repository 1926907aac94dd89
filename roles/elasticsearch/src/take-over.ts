import { type Answers, type Host, hostPort, RoleError, refuse } from '@rolecall/roles';
import type { Node, Origin } from './answers.ts';
import type { Found, Setting, Told } from './found.ts';
import { heapMiB } from './heap.ts';
import { OWNED, type Params } from './params.ts';
import { ACCOUNT, CONFIG } from './places.ts';

/** What hosts say of servers and data that this role did not bring. */
export interface Before {
  readonly found: Answers<Found>;
  /** There where data lies in the folder of this role: the lock of a node, at its present place and at its former one. */
  readonly lock: Answers<true>;
  readonly olderLock: Answers<true>;
  /** There from shortly before a first start until the node is part of its cluster. */
  readonly founding: Answers<true>;
}

interface Known extends Before {
  readonly node: Answers<Node>;
  readonly origin: Answers<Origin>;
}

export interface TakenOver {
  /** Hosts whose servers are taken over. */
  readonly adopts: readonly string[];
  /** All nodes that answer, those that are taken over among them, with the names of their hosts. */
  readonly node: Answers<Node>;
}

const UNIT = 'elasticsearch.service';
const COPY =
  'bring its indexes to another cluster (a snapshot, or reindex from remote) and remove it, or leave this host out of the site';

/** What a server writes into its own settings, what every node has, and how one found the others. */
const UNSAID =
  /^(client\.type|(http|transport)\.type(\.default)?|transport\.features\..*|node\.attr\.(ml|xpack|transform|shard_indexing)[._].*|node\.pidfile|pidfile|xpack\.security\.(enabled|enrollment\.enabled|autoconfiguration\.enabled|http\.ssl\.enabled|transport\.ssl\.enabled)|plugins\.security\.disabled)$/;

const same = (one: unknown, other: Setting): boolean =>
  [one].flat().map(String).join() === [other].flat().map(String).join();

/** Settings of a node that it would lose, as a site says them. */
const lost = (settings: Told['settings'], { settings: kept }: Params): Readonly<Record<string, Setting>> =>
  Object.fromEntries(
    Object.entries(settings).filter(
      ([name, value]) =>
        value.length > 0 && !OWNED.test(name) && !UNSAID.test(name) && !(name in kept && same(kept[name], value)),
    ),
  );

/** The unit and the account must be those of this role: the server is stopped and started by them. */
function checkRuns(host: string, { runs, rests }: Found): void {
  const [first, second] = runs;
  if (first === undefined) {
    throw new RoleError(
      'bad_params',
      `${host} has ${rests.join(', ')}, which does not run, so nobody can ask it for its data: start it to have it taken over, or remove it with its data`,
    );
  }
  if (second !== undefined) {
    refuse(`${host} runs several servers (${runs.map(({ unit }) => unit).join(', ')}), and this role one: ${COPY}`);
  }
  if (first.unit !== UNIT) refuse(`${host} runs a server in ${first.unit}, and this role takes over ${UNIT}: ${COPY}`);
  if (first.user !== ACCOUNT) {
    refuse(
      `the server on ${host} runs as ${first.user}, and this role's as ${ACCOUNT}: stop it, give its data to ${ACCOUNT} (chown -R), write User=${ACCOUNT} into its unit and start it`,
    );
  }
}

/** What it has must be said by the site, or it would be lost or left behind. */
function checkTold(host: Host, told: Told, params: Params): void {
  const { name } = host;
  const [data] = [told.settings['path.data'] ?? ''].flat();
  if (!same(params.data, told.settings['path.data'] ?? '')) {
    refuse(`the data of ${name} lies in ${[told.settings['path.data']].flat().join(', ')}: say data: '${data}'`);
  }
  if (told.cluster !== params.cluster)
    refuse(`the cluster on ${name} is called ${told.cluster}: say cluster: '${told.cluster}'`);
  if (told.plugins.length > 0) {
    refuse(
      `${name} has plugins that this role does not bring (${told.plugins.join(', ')}), and indexes that use them would not open: remove them first, or leave this host out of the site`,
    );
  }
  const settings = lost(told.settings, params);
  if (Object.keys(settings).length > 0)
    refuse(`${name} has settings that the site does not say: settings: ${JSON.stringify(settings)}`);
  if (params.heap === undefined && heapMiB(host, params) < Math.floor(told.heap / 2 ** 20)) {
    refuse(
      `${name} has a heap of ${Math.floor(told.heap / 2 ** 20)} MiB, and would get ${heapMiB(host, params)}: say heap`,
    );
  }
}

/** The role writes these settings itself, so `lost` skips them. */
function checkOwned(host: string, { settings }: Told, { lockMemory, mmap }: Params): void {
  if (settings['bootstrap.memory_lock'] === 'true' && !lockMemory)
    refuse(`${host} locks its heap in memory: add lockMemory: true to the site`);
  if (settings['node.store.allow_mmap'] === 'false' && mmap)
    refuse(`${host} does not map indexes into memory: add mmap: false to the site`);
  if (settings['path.shared_data'] !== undefined)
    refuse(`${host} uses path.shared_data, which this role does not support: ${COPY}`);
}

/** The keystore and files such as synonym lists would be left behind in any other directory. */
function checkConfigDirectory(host: string, { configDirectories = [] }: Found): void {
  const other = configDirectories.find((path) => path.replace(/\/+$/, '') !== CONFIG);
  if (other === undefined) return;
  refuse(
    `${host} has its configuration and keystore in ${other}, and this role uses ${CONFIG}. Copy the directory there, point the server's unit to it, and restart the server`,
  );
}

/** One node after another is restarted, and the others go on: they must see it where it comes back, and have all copies. */
function checkCluster({ name, address }: Host, told: Told, { ports }: Params): void {
  if (told.nodes.length === 1) return;
  const [port] = told.transport.split(':').slice(-1);
  const wanted = hostPort(address, ports.transport);
  if (told.transport !== wanted) {
    refuse(
      `the others reach ${name} at ${told.transport}, and would have to at ${wanted}: say ports: { transport: ${port} }, and the address in the hosts of the site`,
    );
  }
  if (told.status !== 'green') {
    refuse(`the cluster of ${name} is ${told.status}, and a node of it is not restarted before it is green`);
  }
}

function checked(host: Host, found: Found, params: Params): Told {
  checkRuns(host.name, found);
  const { told } = found;
  if (told === null) {
    return refuse(
      `the server on ${host.name} does not answer at port ${params.ports.http} without a password and TLS, and nodes with and without them do not work together: ${COPY}`,
    );
  }
  checkTold(host, told, params);
  checkOwned(host.name, told, params);
  checkConfigDirectory(host.name, found);
  checkCluster(host, told, params);
  return told;
}

/** Data that nobody serves and that no node of this role wrote. */
function checkLeft({ name }: Host, { lock, olderLock, founding, origin }: Known, { data }: Params): void {
  const is = (answers: Answers<unknown> | undefined): boolean => answers?.[name]?.is === 'value';
  if ((!is(lock) && !is(olderLock)) || is(founding) || is(origin)) return;
  refuse(
    `${name} has data of another server in ${data}: start that server to have it taken over, or move the folder away`,
  );
}

/**
 * Servers that run on hosts already, and are taken over with their data. @throws RoleError where that is not safe: before anything on the host was
 * touched.
 */
export function takeOver(peers: readonly Host[], known: Known, params: Params): TakenOver {
  const told = peers.flatMap((host) => {
    const answer = known.found?.[host.name];
    if (answer?.is === 'value') return [[host.name, checked(host, answer.value, params)] as const];
    checkLeft(host, known, params);
    return [];
  });
  const hostOf = new Map(told.map(([host, { name }]) => [name, host]));
  const named = (node: string): string => hostOf.get(node) ?? node;
  const nodes = told.map(([host, { cluster, id, version, master, nodes }]) => {
    const sees = { master: named(master), nodes: nodes.map(named).sort() };
    return [host, { is: 'value' as const, value: { cluster, id, version, sees } }] as const;
  });
  const others = Object.entries(known.node ?? {}).map(([host, answer]) => {
    if (answer.is !== 'value' || answer.value.sees === null) return [host, answer] as const;
    const { master, nodes } = answer.value.sees;
    return [
      host,
      { ...answer, value: { ...answer.value, sees: { master: named(master), nodes: nodes.map(named).sort() } } },
    ] as const;
  });
  return { adopts: told.map(([host]) => host), node: Object.fromEntries([...others, ...nodes]) };
}
