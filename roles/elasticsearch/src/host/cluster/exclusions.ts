import { ProgramError } from '@rolecall/roles/program';
import type { Session } from '../session.ts';
import {
  type Changes,
  type ClusterSettings,
  changeSettings,
  OUTLAST_ELECTION,
  readSettings,
  waitForSettings,
} from './cluster-settings.ts';
import { findLivePeer } from './nodes.ts';

export const EXCLUDED = 'cluster.routing.allocation.exclude._name';
/** Nodes that a recipe has removed from the cluster. They stay down if their hosts return. */
export const RETIRED = 'cluster.metadata.rolecall_retired';

export function namesIn(settings: ClusterSettings, key: string): readonly string[] {
  const value = settings.get(key) ?? '';
  if (typeof value !== 'string')
    throw new ProgramError(`${key} is a JSON array. Set it to a comma-separated string, and try again`);
  return value.split(',').flatMap((name) => name.trim() || []);
}

const asSetting = (names: readonly string[]): string | null => [...new Set(names)].sort().join(',') || null;

const adding = (node: string, settings: ClusterSettings, ...keys: readonly string[]): Changes =>
  Object.fromEntries(keys.map((key) => [key, asSetting([...namesIn(settings, key), node])]));

const removing = (node: string, settings: ClusterSettings, ...keys: readonly string[]): Changes =>
  Object.fromEntries(keys.map((key) => [key, asSetting(namesIn(settings, key).filter((name) => name !== node))]));

export async function exclude(session: Session, node: string): Promise<void> {
  await changeSettings(session, adding(node, await waitForSettings(session), EXCLUDED));
}

/** Allows shards on a node again. */
export async function admit(session: Session, node: string, { unlessRetired = false } = {}): Promise<void> {
  const settings = await waitForSettings(session);
  if (unlessRetired && namesIn(settings, RETIRED).includes(node)) return;
  await changeSettings(session, removing(node, settings, EXCLUDED));
}

/** The mark keeps the node from starting. The exclusion keeps it empty if it was only partitioned. */
export async function retire(session: Session, node: string): Promise<void> {
  await changeSettings(session, adding(node, await waitForSettings(session), EXCLUDED, RETIRED));
}

/** Returns the cluster's settings if they retire this node. If no peer has a master, they may need this node for one. */
async function findRetirement(session: Session): Promise<ClusterSettings | undefined> {
  const peer = await findLivePeer(session);
  if (peer === undefined) return undefined;
  const settings = await readSettings(peer);
  return namesIn(settings, RETIRED).includes(session.settings.name) ? settings : undefined;
}

export const isReinstated = async (session: Session): Promise<boolean> => (await findRetirement(session)) === undefined;

/** Undoes `retire` for a host that is back in the site. */
export async function reinstate(session: Session): Promise<void> {
  const settings = await session.retry(() => findRetirement(session), OUTLAST_ELECTION);
  if (settings !== undefined)
    await changeSettings(session, removing(session.settings.name, settings, EXCLUDED, RETIRED));
}
