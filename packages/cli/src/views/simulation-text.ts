import type { FileEffect, Simulation } from '@rolecall/protocol';
import type { BlockStyle, ChangeText } from './change-blocks.ts';
import { describeDifference } from './difference.ts';
import { printable } from './printable.ts';
import { paintAction, type Style } from './style.ts';

/** Maximum number of files to list. `--diff` and `--json` show all of them. */
const MAX_FILES = 40;

const NOT_LISTED = 'package databases, /var/cache, /var/log, /var/tmp, /run and /tmp';

const ACTION = { created: 'create', changed: 'update', removed: 'remove' } as const;

/** Formats the result of a simulation, which is shown below the host's resource changes. */
export function simulationText({ files, packages, unknown }: Simulation, { style, diff }: BlockStyle): ChangeText {
  const shown = diff ? files : files.slice(0, MAX_FILES);
  const more = files.length - shown.length;
  return {
    head: `simulation: ${files.length} paths and ${packages.length} packages changed, not counting ${NOT_LISTED}`,
    details: [
      ...packages.map(({ name, from, to }) =>
        detail(`package ${printable(name)}`, `: ${from ?? 'none'} → ${to ?? 'none'}`),
      ),
      ...shown.map((file) => fileDetail(file, style, diff)),
      ...(more > 0 ? [detail('…', ` ${more} more (use --diff to show all)`)] : []),
      ...unknown.map((sentence) => ({ property: sentence, lines: [style.dim(`? ${printable(sentence)}`)] })),
    ],
  };
}

const detail = (property: string, text: string) => ({ property, lines: [`${property}${text}`] });

function fileDetail({ path, how, type, differences }: FileEffect, style: Style, all: boolean) {
  const kind = type === 'file' ? '' : ` (${type})`;
  const lines = differences.flatMap((difference) => describeDifference(difference, style, all));
  return {
    property: printable(path),
    lines: [`${paintAction(style, ACTION[how])} ${printable(path)}${kind}`, ...lines.map((line) => `    ${line}`)],
  };
}
