import { type Diagnostic, diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import { isListed } from './diagnostic-text.ts';

/** Returns the diagnostics to list for a run if the command has printed nothing yet. */
export const listedFor = (run: RunView, diff: boolean): readonly Diagnostic[] =>
  diagnosticsOf(run).filter((diagnostic) => isListed(diagnostic, diff));
