import type { Details } from '@rolecall/protocol';
import { LIST_UPGRADABLE, parseUpgradable } from '@rolecall/resources/apt-upgradable';
import { isRhel } from '../host/family.ts';
import { readDnfUpdates } from './dnf-updates.ts';
import { DETAIL_BUDGETS, limitToBudget, truncateFact } from './group.ts';
import { LISTS, listsDate, modifiedAt } from './lists-date.ts';
import { allInstalled } from './packages.ts';
import { type DetailSource, listIfAny } from './source.ts';

/** Paths that apt touches on every update, even if no list changed. */
const UPDATE_STAMPS = [LISTS, `${LISTS}/partial`, '/var/lib/apt/periodic/update-success-stamp'];

/** Minimum interval between queries while apt's lists are unchanged. A query takes up to a few seconds of CPU. */
const MIN_QUERY_INTERVAL_MS = 45 * 60_000;
const QUERY_TIMEOUT_MS = 60_000;

export const NO_LISTS = 'apt has no package lists; run apt-get update';

interface Update {
  readonly name: string;
  readonly architecture: string;
  readonly installed: string;
  readonly candidate: string;
  readonly security: boolean;
}

let cached:
  | { readonly of: string; readonly status: number; readonly at: number; readonly updates: readonly Update[] }
  | undefined;

/** Lists the available updates according to apt's current lists. Doesn't fetch anything or take any lock. */
export async function readUpdates(source: DetailSource): Promise<NonNullable<Details['updates']>> {
  if (isRhel(source.root)) return readDnfUpdates(source);
  if (!listIfAny(source, LISTS).some((name) => name.includes('_Packages'))) return { unknown: NO_LISTS };
  const touched = Math.max(...UPDATE_STAMPS.map((path) => modifiedAt(source, path)));
  const of = `${source.root} ${touched}`;
  const status = modifiedAt(source, '/var/lib/dpkg/status');
  const isFresh =
    cached?.of === of && (cached.status === status || performance.now() - cached.at < MIN_QUERY_INTERVAL_MS);
  if (!isFresh) cached = { of, status, at: performance.now(), updates: await queryApt(source) };
  const versions = allInstalled(source);
  // dpkg may have upgraded some packages since the query.
  const pending = (cached?.updates ?? [])
    .map(({ architecture, name, ...update }) => ({
      name: Object.hasOwn(versions, `${name}:${architecture}`) ? `${name}:${architecture}` : name,
      ...update,
    }))
    .filter(({ name, installed }) => versions[name] === installed);
  return {
    lists: new Date(listsDate(source)).toISOString().slice(0, 10),
    count: pending.length,
    security: pending.filter((update) => update.security).length,
    packages: limitToBudget(pending, DETAIL_BUDGETS.updates),
  };
}

async function queryApt({ ask }: DetailSource): Promise<readonly Update[]> {
  const answer = await ask(LIST_UPGRADABLE, QUERY_TIMEOUT_MS);
  if (answer.is !== 'value') throw new Error(`cannot query apt for updates: ${answer.reason}`);
  const { exitCode, stdout, stderr, cut } = answer.value as Readonly<Record<string, unknown>>;
  if (exitCode !== 0) throw new Error(`apt failed to list updates: ${String(stderr).trim().split('\n').at(-1)}`);
  if (cut === true) throw new Error("apt's list of updates is too long to read");
  return parseUpgradable(String(stdout)).map((update) => ({
    ...update,
    name: truncateFact(update.name),
    installed: truncateFact(update.installed),
    candidate: truncateFact(update.candidate),
  }));
}
