import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FollowedHosts, HostName, HostWithValues, Input } from '@rolecall/protocol';
import { checkPath } from '../../query/check-paths.ts';
import { evaluate } from '../../query/evaluate.ts';
import type { Expression } from '../../query/expression.ts';
import { mentionedPaths } from '../../query/mentioned.ts';
import {
  documentFor,
  fittingQuery,
  type HostView,
  isIncomplete,
  loadPaths,
  pathsIn,
  selected,
  viewHosts,
} from '../../query/select.ts';
import { type HostProblems, hostProblems } from '../../store/hosts/host-health.ts';
import { hostChangeCursor, listHosts, touchedSince } from '../../store/hosts/hosts.ts';
import { nextTurn, TURN_MS } from '../../time-slicing.ts';
import { type HostParts, ROW_PATHS, type RowBuilder, rowBuilder } from './row.ts';

/** How often to check the hosts that have changed in the store. */
const POLL_INTERVAL_MS = 2_000;
/** Fraction of time to spend on full scans, which catch changes that leave no timestamp in the store. */
const FULL_SCAN_SHARE = 1 / 200;
/**
 * Characters of JSON per batch. Batching lets the page render incrementally and applies backpressure for slow readers.
 */
const BATCH_CHARS = 256 * 1_024;
/** Hosts are loaded and sent in slices, so that the first rows do not wait for the facts of a large fleet. */
const HOSTS_PER_SLICE = 250;

/** The last state sent for each host: a digest of its row, or `UNKNOWN` if it may or may not match. */
type SentDigests = Map<HostName, string>;
const UNKNOWN = 'unknown';

interface Asked {
  readonly expression: Expression | undefined;
  readonly select: readonly string[];
  readonly withUnknown: boolean;
}

/**
 * Yields the matching hosts, and then updates to them until `signal` aborts.
 * @throws ControllerError if the expression or a path is invalid
 */
export async function* followHosts(
  parts: HostParts,
  { where, select, withMentioned, withUnknown }: Input<'hosts.follow'>,
  signal: AbortSignal,
  everyMs = POLL_INTERVAL_MS,
): AsyncIterable<FollowedHosts> {
  const { database } = parts;
  for (const path of select) checkPath(path);
  const expression = where === undefined ? undefined : fittingQuery(database, where);
  const mentioned = withMentioned && where !== undefined ? mentionedPaths(where) : [];
  const query = { expression, select: [...new Set([...select, ...mentioned])], withUnknown: withUnknown === true };
  const sent: SentDigests = new Map();
  yield { is: 'begins', ...(withMentioned && { mentioned: [...mentioned] }) };
  let moment = await hostChangeCursor(database);
  let problems = await hostProblems(database);
  let startedAt = performance.now();
  yield* scan(parts, query, sent);
  yield { is: 'whole' };
  let nextFullScanAt = performance.now() + (performance.now() - startedAt) / FULL_SCAN_SHARE;
  while (await hasWaited(everyMs, signal)) {
    const [before, isFullScan] = [moment, performance.now() >= nextFullScanAt];
    moment = await hostChangeCursor(database);
    startedAt = performance.now();
    const earlier = problems;
    problems = await hostProblems(database);
    const only = isFullScan
      ? undefined
      : [...new Set([...(await touchedSince(database, before)), ...changedHosts(earlier, problems)])];
    yield* scan(parts, query, sent, only);
    if (isFullScan) nextFullScanAt = performance.now() + (performance.now() - startedAt) / FULL_SCAN_SHARE;
  }
}

const changedHosts = (before: HostProblems, after: HostProblems): readonly HostName[] =>
  [...before.keys(), ...after.keys()].filter((host) => before.get(host) !== after.get(host));

const hasWaited = (ms: number, signal: AbortSignal): Promise<boolean> => sleep(ms, true, { signal }).catch(() => false);

/** Yields whatever has changed since it was last sent, for the hosts in `only` or for all hosts. */
async function* scan(
  parts: HostParts,
  query: Asked,
  sent: SentDigests,
  only?: readonly HostName[],
): AsyncIterable<FollowedHosts> {
  const names = only ?? listHosts(parts.database).map(({ name }) => name);
  for (let start = 0; start < names.length; start += HOSTS_PER_SLICE) {
    if (start > 0) await nextTurn();
    yield* scanSlice(parts, query, sent, names.slice(start, start + HOSTS_PER_SLICE));
  }
}

async function* scanSlice(
  parts: HostParts,
  query: Asked,
  sent: SentDigests,
  only: readonly HostName[],
): AsyncIterable<FollowedHosts> {
  const { database, hub } = parts;
  const rowOf = await rowBuilder(parts, only);
  const views = await viewHosts(database, hub.isLinked, only);
  await loadPaths(views, [
    ...(query.expression === undefined ? [] : pathsIn(query.expression)),
    ...query.select,
    ...ROW_PATHS,
  ]);
  const updates = new News();
  let until = performance.now() + TURN_MS;
  for (const view of views) {
    collectUpdate(rowOf, query, sent, view, updates);
    if (updates.isFull) yield* updates.take();
    if (performance.now() < until) continue;
    await nextTurn();
    until = performance.now() + TURN_MS;
  }
  yield* updates.take();
}

function collectUpdate(
  rowOf: RowBuilder,
  { expression, select, withUnknown }: Asked,
  sent: SentDigests,
  view: HostView,
  updates: News,
): void {
  const { name } = view.host;
  const verdict = expression === undefined || matches(expression, view);
  if (verdict === true) {
    const values = Object.fromEntries(select.map((path) => [path, selected(view, path)]));
    const incomplete = withUnknown ? select.filter((path) => isIncomplete(view, path)) : [];
    const row = { ...rowOf(view), values, ...(incomplete.length > 0 && { incomplete }) };
    // `lastSeen` changes constantly for a connected host, so leave it out of the digest.
    const text = JSON.stringify(row.linked ? { ...row, lastSeen: 0 } : row);
    const digest = hash('sha1', text, 'base64');
    if (sent.get(name) !== digest) updates.fit(row, text.length);
    sent.set(name, digest);
  } else if (verdict === undefined) {
    if (sent.get(name) !== UNKNOWN) updates.unknown.push(name);
    sent.set(name, UNKNOWN);
  } else if (sent.delete(name)) updates.left.push(name);
}

/** Revoked hosts never match an expression. */
const matches = (expression: Expression, view: HostView): boolean | undefined =>
  !view.host.revoked && evaluate(expression, (path) => documentFor(view, path));

/** Updates that have not been sent yet. */
class News {
  left: HostName[] = [];
  unknown: HostName[] = [];
  #hosts: HostWithValues[] = [];
  #chars = 0;

  fit(row: HostWithValues, chars: number): void {
    this.#hosts.push(row);
    this.#chars += chars;
  }

  get isFull(): boolean {
    return this.#chars > BATCH_CHARS;
  }

  *take(): Iterable<FollowedHosts> {
    const [hosts, left, unknown] = [this.#hosts, this.left, this.unknown];
    [this.#hosts, this.left, this.unknown, this.#chars] = [[], [], [], 0];
    if (hosts.length > 0) yield { is: 'fit', hosts };
    if (left.length > 0) yield { is: 'left', hosts: left };
    if (unknown.length > 0) yield { is: 'unknown', hosts: unknown };
  }
}
