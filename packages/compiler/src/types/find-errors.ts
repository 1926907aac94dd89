import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Finding } from '@rolecall/protocol';
import { libraryFolders } from '../bundle/installation.ts';
import { Compiler } from './compiler.ts';

/** Maximum number of errors reported. */
const MAX_ERRORS = 100;
/** The compiler's diagnostic category for errors. */
const ERROR = 1;

/** The fields of a compiler diagnostic that we use. */
export interface Diagnostic {
  readonly fileName?: string | undefined;
  /** Offset from the start of the file, in UTF-16 code units. */
  readonly pos: number;
  readonly code: number;
  readonly category: number;
  readonly text: string;
}

/** The errors found, and every file that the compiler read. */
export interface Errors {
  readonly findings: readonly Finding[];
  readonly files: readonly string[];
}

/**
 * Type-checks a project's modules, except declaration files and our own libraries. Those make up most of a site's
 * program and were checked when they were built.
 */
export async function findErrors(config: string, from: string): Promise<Errors> {
  using compiler = new Compiler(from);
  const { snapshot, projects } = await compiler.ask<Snapshot>('updateSnapshot', { openProjects: [config] });
  const within = { snapshot, project: projects[0]?.id };
  const files = await compiler.ask<readonly string[]>('getSourceFileNames', within);
  const ask = async (method: string, file?: string): Promise<readonly Diagnostic[]> =>
    (await compiler.ask<readonly Diagnostic[] | null>(method, { ...within, ...(file && { file }) })) ?? [];
  const diagnosticsOf = async (file: string): Promise<readonly Diagnostic[]> => {
    const found = await Promise.all([ask('getSyntacticDiagnostics', file), ask('getSemanticDiagnostics', file)]);
    return found.flat();
  };
  const found = await Promise.all([
    ask('getConfigFileParsingDiagnostics'),
    ask('getProgramDiagnostics'),
    ...files.filter(isToBeChecked()).map(diagnosticsOf),
  ]);
  const errors = found.flat().filter(({ category }) => category === ERROR);
  return { findings: errors.slice(0, MAX_ERRORS).map((error) => findingOf(error, from)), files };
}

export interface Snapshot {
  readonly snapshot: number;
  readonly projects: readonly { readonly id: string }[];
}

function isToBeChecked(): (file: string) => boolean {
  const libraries = libraryFolders();
  return (file) => !/\.(d\.[cm]?ts|json)$/.test(file) && !libraries.some((dir) => file.startsWith(`${dir}/`));
}

/** Converts a diagnostic into a finding with its first sentence and location. */
export function findingOf({ fileName, pos, code, text }: Diagnostic, from: string): Finding {
  const at = fileName === undefined ? null : { file: relative(from, fileName), ...positionIn(fileName, pos) };
  return { code: `TS${code}`, message: firstSentence(text), at };
}

function positionIn(file: string, pos: number): { readonly line: number; readonly column: number } {
  const before = readFileSync(file, 'utf8').slice(0, pos).split('\n');
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}

/** Returns a message's first sentence plus any "Did you mean" suggestion, with long types truncated. */
function firstSentence(text: string): string {
  const message = text.replace(/'([^']{60})[^']+'/g, "'$1…'");
  const first = /^.*?\.(?=\s|$)/.exec(message)?.[0] ?? message;
  const suggestion = /\bDid you mean [^?]*\?/.exec(message)?.[0];
  return suggestion === undefined || first.includes(suggestion) ? first : `${first} ${suggestion}`;
}
