import type { Outcome } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { withoutOwnNames } from '@rolecall/protocol/own-names';
import type { RunView } from '@rolecall/protocol/run-view';
import { commandOf } from '../../plan/recipe/words.ts';
import { describeFault } from '../print-error.ts';
import { approvalLines, parameterLines, partLines } from './part.ts';
import { showSource } from './place.ts';
import { preflightTable } from './preflight-text.ts';
import { printable } from './printable.ts';
import { skipBlocks } from './skips.ts';
import { paintOutcome, type Style } from './style.ts';
import { fullTitle } from './title.ts';
import { warningLines } from './warnings.ts';

/** Worst first: what a reader must see stands where they look first. */
const WORST_FIRST: readonly Outcome[] = [
  'failed',
  'unknown',
  'unreachable',
  'cancelled',
  'skipped',
  'removed',
  'changed',
  'ok',
];

/**
 * What is printed last: every failure with its place and its way on, why something was skipped, then the hosts, then a line for the run. `site`: the
 * file as it was typed.
 */
export function recapText(run: RunView, style: Style, site = 'SITE'): string {
  const faults = [...faultBlocks(run, style), ...skipBlocks(run, style)];
  const hosts = hostLines(run, style);
  return `${preflightBlock(run, style)}${[...faults, ...warningLines(run, style), ...hosts, ...jobLines(run, style), ...parameterLines(run), ...partLines(run), ...approvalLines(run), lastLine(run, site)].join('\n')}\n`;
}

/** What preflight found, and what of it somebody chose to go on in spite of. */
function preflightBlock({ preflight, created }: RunView, style: Style): string {
  return preflight.length === 0 ? '' : preflightTable(preflight, style, created?.skips);
}

/** Each failure once, with all instances that have it: `failed redis@db-[1-3] file /etc/motd (site.ts:7:3): …`. */
function faultBlocks(run: RunView, style: Style): readonly string[] {
  const faults = [...run.instances.values()].flatMap((view) => {
    const { instance, outcome, done } = view;
    if (outcome === undefined || !['failed', 'unknown', 'unreachable'].includes(outcome)) return [];
    const failed = done.find((one) => one.outcome === 'failed');
    const fault = failed?.fault ?? view.fault;
    const place =
      failed === undefined ? '' : ` ${failed.change.kind} ${failed.change.key} (${showSource(failed.change.source)})`;
    const why = fault === undefined ? '' : `: ${describeFault(fault)}`;
    return [{ host: partsOfInstance(instance).host, title: titleOf(instance), outcome, text: `${place}${why}` }];
  });
  const texts = withoutOwnNames(faults);
  const alike = Map.groupBy(faults.keys(), (i) => `${faults[i]?.outcome} ${texts[i]}`);
  return [...alike.values()].map((places) => {
    const same = places.flatMap((i) => faults[i] ?? []);
    const titles = foldNames(same.map(({ title }) => title));
    return `${paintOutcome(style, same[0]?.outcome ?? 'failed')} ${titles}${texts[places[0] ?? 0]}`;
  });
}

/** A line for all hosts that ended alike, the worst first: `db-[1-3]  ok=2 changed=1 each`. */
function hostLines(run: RunView, style: Style): readonly string[] {
  const alike = Map.groupBy(byHost(run), ([, outcomes]) => JSON.stringify(outcomes.toSorted()));
  const rows = [...alike.values()].map((same) => {
    const outcomes = same[0]?.[1] ?? [];
    const hosts = foldNames(same.map(([host]) => host));
    return { hosts, each: same.length > 1 ? ' each' : '', outcomes, rank: worstOf(outcomes) };
  });
  rows.sort((a, b) => a.rank - b.rank || (a.hosts < b.hosts ? -1 : 1));
  const width = Math.max(0, ...rows.map(({ hosts }) => hosts.length));
  return rows.map(({ hosts, each, outcomes, rank }) => {
    const counts = WORST_FIRST.toReversed().flatMap((outcome) => {
      const n = outcomes.filter((one) => one === outcome).length;
      return n === 0 ? [] : [paintOutcome(style, outcome, `${outcome}=${n}`)];
    });
    return `${paintOutcome(style, WORST_FIRST[rank] ?? 'ok', hosts.padEnd(width))}  ${counts.join(' ')}${each}`;
  });
}

const worstOf = (outcomes: readonly Outcome[]): number =>
  Math.min(...outcomes.map((outcome) => WORST_FIRST.indexOf(outcome)));

/** A line for each job: `job cassandra.schema on db-1  changed`. */
function jobLines(run: RunView, style: Style): readonly string[] {
  return [...run.instances.values()].flatMap((view) =>
    view.job === undefined || view.outcome === undefined
      ? []
      : [`${fullTitle(view)}  ${paintOutcome(style, view.outcome)}`],
  );
}

function byHost(run: RunView): ReadonlyMap<string, readonly Outcome[]> {
  const hosts = new Map<string, Outcome[]>();
  for (const { instance, outcome, job } of run.instances.values()) {
    if (outcome === undefined || job !== undefined) continue;
    const { host } = partsOfInstance(instance);
    hosts.set(host, [...(hosts.get(host) ?? []), outcome]);
  }
  return hosts;
}

function lastLine(run: RunView, site: string): string {
  const id = run.created?.run ?? '';
  if (run.finished === undefined) return `run ${id} continues; follow it with: controller runs show ${id} --follow`;
  const seconds = ((run.finishedAt ?? 0) - (run.startedAt ?? 0)) / 1000;
  const why = run.finished.fault === null ? '' : `: ${describeFault(run.finished.fault)}`;
  const line = `run ${id} ${run.finished.outcome} in ${seconds.toFixed(1)} s${why}`;
  // A plan that was refused has begun nothing: it is planned again.
  const isRefused = run.finished.fault?.code === 'moved';
  return !isRefused && ['failed', 'unreachable', 'cancelled'].includes(run.finished.outcome)
    ? `${line}\n${wayOn(run, id, site)}`
    : line;
}

function wayOn({ created }: RunView, id: string, site: string): string {
  const file = shellWord(site);
  switch (created?.intent.is) {
    case 'patch':
      return 'go on with the rest, when what is wrong is mended: the same command again';
    case 'recipe':
      return `when the problem is fixed, continue with: controller ${commandOf(created.intent)}`;
    // To resume either of them by an apply would bring back what they take away.
    case 'destroy':
      return `when the problem is fixed, continue with: controller destroy ${file}${created.limit == null ? '' : ` --limit ${shellWord(created.limit)}`}`;
    case 'undo':
      return `when the problem is fixed, continue with: controller rollback ${created.intent.run}`;
    default:
      return `resume with: controller apply ${file} --resume ${id}`;
  }
}

/** A word as a shell reads it. */
const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${printable(word).replaceAll("'", "'\\''")}'`;
