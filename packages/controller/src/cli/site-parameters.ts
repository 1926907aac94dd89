import { readSavedText } from '@rolecall/protocol/saved-text';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import { type Command, InvalidArgumentError } from 'commander';

/** Options of every command that reads a site file: its parameters. */
export interface ParameterOptions {
  readonly set?: GivenParameters;
  readonly env?: GivenParameters;
}

/** `--set NAME=VALUE` and `--env FILE`, each as often as wanted. */
export const parameterOptions = (command: Command): Command =>
  command
    .option('--set <name=value>', 'a parameter of the site; may be repeated', setFrom)
    .option('--env <file>', 'a file with parameters of the site, one line NAME=VALUE for each', envFrom);

/** What was given: a single value counts more than one in a file. */
export const givenBy = ({ set, env }: ParameterOptions): GivenParameters => ({ ...env, ...set });

function setFrom(text: string, before: GivenParameters = {}): GivenParameters {
  const [, name, value] = /^([^=]+)=([\s\S]*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) throw new InvalidArgumentError('write it as NAME=VALUE');
  return { ...before, [name]: value };
}

function envFrom(file: string, before: GivenParameters = {}): GivenParameters {
  let text: string;
  try {
    text = readSavedText(file);
  } catch (cause) {
    throw new InvalidArgumentError(`it cannot be read: ${cause instanceof Error ? cause.message : cause}`);
  }
  return { ...before, ...parametersIn(text, file) };
}

const LINE =
  /^(?:export\s+)?([^\s=]+)\s*=\s*(?!\s)(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|([^"'](?:.*?\S)??|))\s*(?:(?<=\s|["'=])#.*)?$/;

/** The parameters in a file of lines `NAME=VALUE`. Values may be quoted; `#` begins a comment. */
export function parametersIn(text: string, file: string): GivenParameters {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const entries = lines.flatMap((line, index) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const [, name, double, single, bare] = LINE.exec(line.trim()) ?? [];
    if (name === undefined) throw new InvalidArgumentError(`${file}:${index + 1}: write it as NAME=VALUE, on one line`);
    return [[name, double?.replace(/\\(.)/g, unescaped) ?? single ?? bare ?? '']];
  });
  return Object.fromEntries(entries);
}

const unescaped = (_: string, letter: string): string => ({ n: '\n', t: '\t' })[letter] ?? letter;
