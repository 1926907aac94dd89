import { PRELUDE } from './generated/programs.ts';
import { programText } from './program-text.ts';

/** Joins `helpers` and `script`, and repeats the script's `#!` line at the top. */
export const prependHelpers = (helpers: string, script: string): string =>
  `${/^#!.*\n/.exec(script)?.[0] ?? ''}${helpers}${script}`;

/**
 * Joins shell files into one script, without changing them. The last is the main one, and its `#!` line selects the
 * shell. All of them can call `die MESSAGE`, which prints the message to standard error and exits with 1.
 *
 * @example
 *   shellScript(new URL('./client.sh', import.meta.url), new URL('./member.sh', import.meta.url))
 */
export function shellScript(...parts: readonly (URL | string)[]): string {
  const texts = parts.map((part) => (typeof part === 'string' ? part : programText(part)));
  const interpreter = /^#!.*/.exec(texts.at(-1) ?? '')?.[0] ?? '#!/bin/sh';
  return [interpreter, PRELUDE, ...texts].join('\n');
}
