import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Finding } from './report.ts';

/** Attributes an error in generated code to its task, by the comment above it. */
export function findingAt(what: string, place?: { readonly file: string; readonly line: number } | null): Finding {
  if (!place || !existsSync(place.file)) return { role: 'site', at: 'site.ts', what };
  const above = readFileSync(place.file, 'utf8').split('\n').slice(0, place.line).join('\n');
  const comment = [...above.matchAll(/^\s*(?:\/\/ .*\(|\/\*\* Converted from the play at )(\S+:\d+)[).]/gm)].at(-1);
  return { role: basename(dirname(place.file)), at: comment?.[1] ?? `${basename(place.file)}:${place.line}`, what };
}
