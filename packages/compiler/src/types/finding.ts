import { relative } from 'node:path';
import type { Finding, Source } from '@rolecall/protocol';
import { readSource } from './project.ts';

/** The fields of a compiler diagnostic that we use. */
export interface Diagnostic {
  readonly fileName?: string | undefined;
  /** Offset from the start of the file, in UTF-16 code units. */
  readonly pos: number;
  readonly end?: number;
  readonly code: number;
  readonly category: number;
  readonly text: string;
  /** The causes of the error. */
  readonly messageChain?: readonly Diagnostic[];
}

const KIND_OPTIONS = /(?:parameter of )?type '(?:Options<|Written<Omit<InputOf<)\w+<"([\w.-]+)"[^']*'/g;
const KIND_FUNCTION = /'KindFunction<\w+<("[\w.-]+")[^']*'/g;
const WITH_SCHEMA = /'(\w+)<[^']*\bZod[^']*'/g;

/** Converts a diagnostic into a finding with its first sentence and location. */
export function findingOf(error: Diagnostic, from: string): Finding {
  const { fileName, pos, code, text } = error;
  const at = fileName === undefined ? null : sourceAt(fileName, pos, from);
  // Only the causes say which option is wrong.
  const causes = text.search(KIND_OPTIONS) < 0 ? [] : causesOf(error).filter((cause) => !/type '[{O]/.test(cause));
  return { code: `TS${code}`, message: [text, ...causes.slice(0, 2)].map(firstSentence).join(' '), at };
}

const causesOf = ({ messageChain }: Diagnostic): readonly string[] =>
  (messageChain ?? []).flatMap((cause) => [cause.text.replace(/(?<= is missing) in type .*/, '.'), ...causesOf(cause)]);

export function sourceAt(file: string, pos: number, from: string): Source {
  const before = readSource(file).slice(0, pos).split('\n');
  return { file: relative(from, file), line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}

/** Returns a message's first sentence plus any "Did you mean" suggestion, without schemas, and with long types truncated. */
function firstSentence(text: string): string {
  const message = text
    .replace(KIND_OPTIONS, 'the $1 options')
    .replace(KIND_FUNCTION, "'KindFunction<$1>'")
    .replace(WITH_SCHEMA, "'$1'")
    .replace(/'([^']{0,60})([^']*)'/g, (_, start: string, rest: string) => `'${start}${rest && '…'}'`);
  const first = /^.*?(?<!\.)\.(?=\s|$)/.exec(message)?.[0] ?? message;
  const suggestion = /\bDid you mean [^?]*\?/.exec(message)?.[0];
  return suggestion === undefined || first.includes(suggestion) ? first : `${first} ${suggestion}`;
}
