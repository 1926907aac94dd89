import type { Client } from '../api/client.ts';
import { field, text } from '../api/decode.ts';
import { ReplyError, succeeds } from '../api/errors.ts';
import type { Session } from '../session.ts';

/** An `unless` command may take 30 s in all. */
const PEER_SEARCH_MS = 12_000;

/** Takes the letters in the column `node.role`. */
export const holdsData = (roles = ''): boolean => /[dhwcs]/.test(roles);

/** Throws unless the node has a master. */
export async function checkJoined(client: Client): Promise<void> {
  await client.get('/_cluster/health?filter_path=status&master_timeout=3s', field('status', text));
}

/** A cluster has at least one node, so an empty list is an error. */
export async function listNodes(client: Client, columns: string): Promise<readonly (readonly string[])[]> {
  const nodes = await client.table(`/_cat/nodes?h=${columns}`);
  if (nodes.length === 0) throw new ReplyError(`${client.url} did not list the nodes`);
  return nodes;
}

/** Returns another node that has a master, if there is one. */
export async function findLivePeer({ client, settings, clock }: Session): Promise<Client | undefined> {
  const deadline = clock.now() + PEER_SEARCH_MS;
  for (const peer of settings.peers.map((url) => client.at(url))) {
    if (clock.now() >= deadline) break;
    const path = '/_cluster/health?filter_path=status&master_timeout=2s';
    if (await succeeds(peer.get(path, field('status', text), { timeoutMs: 3_000 }))) return peer;
  }
  return undefined;
}
