import type { Outcome } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { withoutOwnNames } from '@rolecall/protocol/own-names';
import { failedResultOf } from '@rolecall/protocol/run-result';
import type { RunView } from '@rolecall/protocol/run-view';
import { pasteable } from '../hints/pasteable.ts';
import { describeFault } from '../print-error.ts';
import { diagnosticLines } from './diagnostic-text.ts';
import { hintsForHost } from './hints-for-host.ts';
import { listedFor } from './listed-diagnostics.ts';
import { preflightTable } from './preflight-text.ts';
import { printable } from './printable.ts';
import { resumeHint } from './resume-hint.ts';
import { approvalLines, parameterLines, partLines } from './run-notices.ts';
import { skipBlocks } from './skips.ts';
import { showSource } from './source-location.ts';
import { paintOutcome, type Style } from './style.ts';
import { fullTitle } from './title.ts';
import { unplannedPackageLines } from './unplanned-packages.ts';

/** Outcomes in order of severity, so that the most important are listed first. */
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
 * Formats the final summary of a run: failures with their source locations and hints, skip reasons, per-host counts,
 * and the overall result. `site` is the path as the user typed it.
 */
export function recapText(run: RunView, style: Style, site?: string, diagnostics = listedFor(run, false)): string {
  const faults = [...faultBlocks(run, style), ...skipBlocks(run, style)];
  const hosts = hostLines(run, style);
  return `${preflightTable(run.preflight, style, run.created?.skips)}${[...faults, ...unplannedPackageLines(run, style), ...diagnosticLines(diagnostics, style), ...hosts, ...jobLines(run, style), ...parameterLines(run), ...partLines(run), ...approvalLines(run), lastLine(run, site)].join('\n')}\n`;
}

/**
 * Formats each distinct failure once, with all affected instances: `failed redis@db-[1-3] file /etc/motd (site.ts:7:3):
 * …`.
 */
function faultBlocks(run: RunView, style: Style): readonly string[] {
  const faults = [...run.instances.values()].flatMap((view) => {
    const { instance, outcome, done } = view;
    if (outcome === undefined || !['failed', 'unknown', 'unreachable'].includes(outcome)) return [];
    const failed = failedResultOf(run, done);
    // The instance's error may also report whether the change was undone.
    const fault = view.fault?.message.startsWith(failed?.fault?.message ?? '')
      ? { ...failed?.fault, ...view.fault }
      : failed?.fault;
    const location =
      failed === undefined
        ? ''
        : ` ${failed.change.kind} ${printable(failed.change.key)} (${showSource(failed.change.source)})`;
    const why = fault === undefined ? '' : `: ${describeFault(fault)}`;
    return [{ host: partsOfInstance(instance).host, title: titleOf(instance), outcome, text: `${location}${why}` }];
  });
  const texts = withoutOwnNames(faults);
  const groups = Map.groupBy(faults.keys(), (i) => `${faults[i]?.outcome} ${texts[i]}`);
  return [...groups.values()].map((indexes) => {
    const group = indexes.flatMap((i) => faults[i] ?? []);
    const titles = foldNames(group.map(({ title }) => title));
    return `${paintOutcome(style, group[0]?.outcome ?? 'failed')} ${titles}${hintsForHost(texts[indexes[0] ?? 0] ?? '', group[0]?.host, style)}`;
  });
}

/** Formats one line per group of hosts with the same outcomes, worst first: `db-[1-3]  ok=2 changed=1 each`. */
function hostLines(run: RunView, style: Style): readonly string[] {
  const groups = Map.groupBy(byHost(run), ([, outcomes]) => JSON.stringify(outcomes.toSorted()));
  const rows = [...groups.values()].map((group) => {
    const outcomes = group[0]?.[1] ?? [];
    const hosts = foldNames(group.map(([host]) => host));
    return { hosts, each: group.length > 1 ? ' each' : '', outcomes, rank: worstOf(outcomes) };
  });
  rows.sort((a, b) => a.rank - b.rank || (a.hosts < b.hosts ? -1 : 1));
  // The plan counts resources, so each names its unit. A patch or a run of Ansible has no roles.
  const unit = style.isTerminal && !['patch', 'ansible'].includes(run.created?.intent.is ?? '') ? 'roles: ' : '';
  const width = Math.max(0, ...rows.map(({ hosts }) => hosts.length));
  return rows.map(({ hosts, each, outcomes, rank }) => {
    const counts = WORST_FIRST.toReversed().flatMap((outcome) => {
      const n = outcomes.filter((actual) => actual === outcome).length;
      return n === 0 ? [] : [paintOutcome(style, outcome, `${outcome}=${n}`)];
    });
    return `${paintOutcome(style, WORST_FIRST[rank] ?? 'ok', hosts.padEnd(width))}  ${unit}${counts.join(' ')}${each}`;
  });
}

const worstOf = (outcomes: readonly Outcome[]): number =>
  Math.min(...outcomes.map((outcome) => WORST_FIRST.indexOf(outcome)));

/** Formats one line per job: `job cassandra.schema on db-1  changed`. */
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

function lastLine(run: RunView, site: string | undefined): string {
  const id = run.created?.run ?? '';
  if (run.finished === undefined)
    return pasteable(`run ${id} is still in progress; follow it with: controller runs show ${id} --follow`);
  const seconds = ((run.finishedAt ?? 0) - (run.startedAt ?? 0)) / 1000;
  const why = run.finished.fault === null ? '' : `: ${describeFault(run.finished.fault)}`;
  const line = `run ${id} ${run.finished.outcome} in ${seconds.toFixed(1)} s${why}`;
  const { rollback } = run.finished;
  if (rollback !== undefined) return `${line}\nrolling back automatically in run ${rollback}`;
  // A stale plan never started, so there is nothing to resume. It has to be planned again.
  const isRefused = run.finished.fault?.code === 'moved';
  return !isRefused && ['failed', 'unreachable', 'cancelled'].includes(run.finished.outcome)
    ? [line, pasteable(resumeHint(run, id, site)), ...rollbackHint(run, id)].join('\n')
    : line;
}

/** A rollout that explains why it did not roll back must not suggest doing so by hand. */
function rollbackHint({ created, finished, instances }: RunView, id: string): readonly string[] {
  const hasChanged = [...instances.values()].some(({ job, done }) => job === undefined && done.length > 0);
  const isUnsafe = finished?.fault?.code === 'rollout_stopped' && finished.fault.hint !== undefined;
  return created?.intent.is === 'converge' && hasChanged && !isUnsafe
    ? [pasteable(`roll back with: controller rollback ${id}`)]
    : [];
}
