import { type Client, runningVersion } from '../api/client.ts';
import { ifRequestFails, orUnknown, ReplyError } from '../api/errors.ts';
import { holdsData, listNodes } from './nodes.ts';

export const isActive = (state: string | undefined): boolean => state === 'STARTED' || state === 'RELOCATING';

/** Elasticsearch 6 has no hidden indexes, and rejects the parameter that includes them. */
export const indexTable = (client: Client, query: string) =>
  client.table(`/_cat/indices?${query}&expand_wildcards=all`).catch(
    ifRequestFails(async (error) => {
      if (!(await runningVersion(client)).startsWith('6.')) throw error;
      return client.table(`/_cat/indices?${query}`);
    }),
  );

const versionNumber = (version = ''): number =>
  version.split('.', 3).reduce((number, part) => number * 1000 + Number.parseInt(part, 10), 0);

/**
 * Returns, for each node, how many copies a shard can have if its primary is there. During an upgrade, an older node
 * cannot replicate from a newer one. Without this list, no missing copy is excused.
 */
async function possibleCopies(client: Client): Promise<ReadonlyMap<string | undefined, number>> {
  const rows = (await orUnknown(listNodes(client, 'name,version,node.role'))) ?? [];
  const nodes = rows.map(([name, version, roles]) => ({ name, version: versionNumber(version), roles }));
  if (nodes.some(({ version }) => Number.isNaN(version))) return new Map();
  const holders = nodes.filter(({ roles }) => holdsData(roles));
  return new Map(nodes.map(({ name, version }) => [name, holders.filter((other) => other.version >= version).length]));
}

/** Returns the indexes of a yellow cluster that lack a copy which some node could hold. */
export async function indexesLackingCopies(client: Client, dataNodes: number): Promise<readonly string[]> {
  const possible = await possibleCopies(client);
  const indexes = await indexTable(client, 'h=index,health,rep');
  const rows = await client.table('/_cat/shards?h=index,shard,state,prirep,node');
  if (!indexes.some(([, health]) => health === 'yellow') || rows.length === 0)
    throw new ReplyError('the cluster is yellow, so lists that show nothing missing are incomplete');
  const copies = rows.map(([index, shard, state, kind, node]) => ({
    index,
    shard,
    state,
    isPrimary: kind === 'p',
    node,
  }));
  const copiesByIndex = Map.groupBy(copies, ({ index }) => index);

  return indexes.flatMap(([name = '', health, replicas]) => {
    const requested = Number(replicas) + 1;
    if (Number.isNaN(requested)) return [name];
    const expected = Math.min(requested, dataNodes);
    const shards = [...Map.groupBy(copiesByIndex.get(name) ?? [], ({ shard }) => shard).values()].map((all) => {
      const active = all.filter(({ state }) => isActive(state));
      const limit = possible.get(active.find(({ isPrimary }) => isPrimary)?.node) ?? expected;
      return { active: active.length, needed: Math.min(expected, limit) };
    });
    const couldBeGreen = requested <= dataNodes && shards.every(({ needed }) => needed === expected);
    return (couldBeGreen && health !== 'green') || shards.some(({ active, needed }) => active < needed) ? [name] : [];
  });
}
