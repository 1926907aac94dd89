import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { RunView } from '@rolecall/protocol/run-view';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/**
 * A warning and the hosts that reported it. It concerns a resource or, if `kind` is `use`, a use whose probes passed.
 */
export interface HostsWarning {
  readonly kind: string;
  readonly key: string;
  readonly sentence: string;
  readonly hosts: readonly string[];
}

/** Returns all warnings of a run, deduplicated. */
export function warningsIn(run: RunView): readonly HostsWarning[] {
  const warnings = new Map<string, HostsWarning & { readonly hosts: string[] }>();
  for (const { instance, planned, warnedOf, done, host: runsOn } of run.instances.values()) {
    const { host: ownHost, use } = partsOfInstance(instance);
    const host = runsOn ?? ownHost;
    const probed = warnedOf === undefined ? [] : [{ kind: 'use', key: use as string, sentence: warnedOf }];
    const written = done.flatMap(({ change: { kind, key, action, reason } }) =>
      action === 'run' && reason !== undefined ? [{ kind, key, sentence: reason }] : [],
    );
    for (const { kind, key, sentence } of [...(planned?.warnings ?? []), ...probed, ...written]) {
      const id = JSON.stringify([kind, key, sentence]);
      const known = warnings.get(id) ?? { kind, key, sentence, hosts: [] };
      if (!known.hosts.includes(host)) known.hosts.push(host);
      warnings.set(id, known);
    }
  }
  return [...warnings.values()];
}

/** Maximum number of warnings to print per resource. Warnings that contain measurements differ for every host. */
const MAX_PER_RESOURCE = 20;

/** Formats one line per warning: `warning: aptRepository docker: its key ends on 2026-12-13 (db-[1-3])`. */
export const warningLines = (run: RunView, style: Style): readonly string[] =>
  [...Map.groupBy(warningsIn(run), ({ kind, key }) => `${kind} ${printable(key)}`)].flatMap(([resource, all]) => {
    const line = (text: string): string => `${style.yellow('warning')}: ${resource}: ${text}`;
    // Each of these warnings announces a removal.
    const shown = (all[0]?.kind === 'exclusive' ? all : all.slice(0, MAX_PER_RESOURCE)).map(({ sentence, hosts }) => {
      return line(`${printable(sentence)} (${foldNames(hosts)})`);
    });
    const more = all.length - shown.length;
    return more > 0 ? [...shown, line(`${more} more warnings (use --json to show all)`)] : shown;
  });
