import { type Declared, type RunEventOf, showSource, type UseName } from '@rolecall/protocol';
import { diagnostic, parseDiagnostic } from '@rolecall/protocol/diagnostic';
import { ARGV_OPTIONS, shellLineWarning } from '@rolecall/protocol/shell-line';
import { limitNotes, warned } from '../notes.ts';

/** Warns about shell lines in evaluated resources. The compiler sees only literal arrays. */
export function shellLineNotes(
  declared: Iterable<{ readonly use: UseName; readonly resource: Declared }>,
): readonly RunEventOf<'noted'>[] {
  const bySource = new Map<string, RunEventOf<'noted'>>();
  for (const { use, resource } of declared) {
    const { kind, params, onlyIf, source } = resource;
    for (const argv of [onlyIf, ...(ARGV_OPTIONS[kind] ?? []).map((option) => params[option])]) {
      const warning = Array.isArray(argv) ? shellLineWarning(argv as string[]) : undefined;
      if (warning === undefined) continue;
      const at = showSource(source);
      const { message, hint } = parseDiagnostic(warning);
      bySource.set(at, warned(use, diagnostic('shell_line', `${at}: ${message}`, hint)));
    }
  }
  return limitNotes([...bySource.values()]);
}
