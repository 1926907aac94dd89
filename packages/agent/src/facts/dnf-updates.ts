import type { Details } from '@rolecall/protocol';
import { bridgeArgv, OWN_SCOPE, parseReply, type Reply } from '@rolecall/resources/dnf-bridge';
import { canonicalRpmName } from '@rolecall/resources/rpm-database';
import { systemPython } from '../host/family.ts';
import { query } from '../host/query.ts';
import { DETAIL_BUDGETS, limitToBudget, truncateFact, unknown } from './group.ts';
import { modifiedAt } from './lists-date.ts';
import { rpmStamp } from './rpm.ts';
import { type DetailSource, listIfAny } from './source.ts';

type Updates = NonNullable<Details['updates']>;

export const DNF_CACHE = '/var/cache/dnf';
const QUERY_TIMEOUT_MS = 120_000;

let cached: { readonly stamp: string; readonly updates: Updates } | undefined;

/** Returns a string that changes with the installed packages, the repositories and their metadata. */
function stampOf(source: DetailSource): string {
  const repositories = listIfAny(source, DNF_CACHE).map((name) => `${DNF_CACHE}/${name}/repodata`);
  const files = ['/etc/yum.repos.d', '/etc/dnf/modules.d', ...repositories].flatMap((directory) =>
    listIfAny(source, directory).map((name) => `${directory}/${name}`),
  );
  return [rpmStamp(source), ...[...files, '/etc/dnf/dnf.conf'].map((path) => modifiedAt(source, path))].join();
}

/** Converts dnf's reply. Counts that would be too low for lack of data are reported as unknown. */
export function updatesFrom(reply: Reply<'updates'>): Updates {
  if (reply.failure !== undefined) return unknown(`cannot list updates; run dnf makecache: ${reply.failure.message}`);
  const { updates, skipped, fetchedAt, hasAdvisories } = reply;
  if (skipped.length > 0) return unknown(`dnf has no metadata for ${skipped.join(', ')}; run dnf makecache`);
  if (fetchedAt === null) return unknown('dnf has no enabled repositories');
  if (updates.length > 0 && !hasAdvisories)
    return unknown(
      `updates are available (${updates.length}), but the system's repositories do not identify security fixes`,
    );
  const packages = updates.map(({ name, architecture, installed, candidate, security }) => ({
    name: truncateFact(canonicalRpmName(`${name}:${architecture}`)),
    installed: truncateFact(installed),
    candidate: truncateFact(candidate),
    security,
  }));
  return {
    lists: new Date(fetchedAt * 1000).toISOString().slice(0, 10),
    count: packages.length,
    security: updates.filter((it) => it.security).length,
    unclassified: updates.filter((it) => it.unclassified).length,
    packages: limitToBudget(packages, DETAIL_BUDGETS.updates),
  };
}

/** Lists the available updates according to dnf's cached metadata. Doesn't fetch anything. */
export async function readDnfUpdates(source: DetailSource): Promise<Updates> {
  const stamp = stampOf(source);
  if (cached?.stamp === stamp) return cached.updates;
  const input = JSON.stringify({ action: 'updates', locks: [] });
  const completed = await query([...OWN_SCOPE, ...bridgeArgv(systemPython())], QUERY_TIMEOUT_MS, {}, input);
  const reply = parseReply<'updates'>('cannot list updates', completed);
  const updates = updatesFrom(reply);
  // Any other failure may go away without a change to the stamp.
  if (reply.failure === undefined || reply.failure.code === 'no_metadata') cached = { stamp, updates };
  return updates;
}
