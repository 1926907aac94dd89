import type { RunWarning } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { pasteable } from '../hints/pasteable.ts';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/** Maximum number of warnings to print per resource. Warnings that contain measurements differ for every host. */
const MAX_PER_RESOURCE = 20;

/** Formats one line per warning: `warning: aptRepository docker: its key ends on 2026-12-13 (db-[1-3])`. */
export const warningLines = (warnings: readonly RunWarning[], style: Style): readonly string[] =>
  [...Map.groupBy(warnings, ({ kind, key }) => `${kind} ${printable(key)}`)].flatMap(([resource, all]) => {
    const line = (text: string): string => `${style.yellow('warning')}: ${resource}: ${text}`;
    // Each of these warnings announces a removal.
    const shown = (all[0]?.kind === 'exclusive' ? all : all.slice(0, MAX_PER_RESOURCE)).map(({ sentence, hosts }) => {
      return line(`${pasteable(printable(sentence))} (${foldNames(hosts)})`);
    });
    const more = all.length - shown.length;
    return more > 0 ? [...shown, line(`${more} more warnings (use --json to show all)`)] : shown;
  });
