import { readSavedText } from '@rolecall/protocol/saved-text';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import { type Command, InvalidArgumentError } from 'commander';

/** Site parameter options, shared by all commands that read a site file. */
export interface ParameterOptions {
  readonly set?: GivenParameters;
  readonly env?: GivenParameters;
}

/** Adds the repeatable options `--set NAME=VALUE` and `--env FILE`. */
export const parameterOptions = (command: Command): Command =>
  command
    .option('--set <name=value>', 'set a site parameter; may be repeated', collectSet)
    .option('--env <file>', 'read site parameters from a file, one NAME=VALUE per line', collectEnv);

/** Merges the site parameters. `--set` takes precedence over `--env`. */
export const mergeSiteParameters = ({ set, env }: ParameterOptions): GivenParameters => ({ ...env, ...set });

/** Returns the `parameters` field of a run request, which is omitted unless `--set` or `--env` was given. */
export const parametersOf = (options: ParameterOptions): { readonly parameters?: GivenParameters } =>
  (options.set ?? options.env) === undefined ? {} : { parameters: mergeSiteParameters(options) };

function collectSet(text: string, previous: GivenParameters = {}): GivenParameters {
  const [, name, value] = /^([^=]+)=([\s\S]*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) throw new InvalidArgumentError('expected NAME=VALUE');
  return { ...previous, [name]: value };
}

function collectEnv(file: string, previous: GivenParameters = {}): GivenParameters {
  let text: string;
  try {
    text = readSavedText(file);
  } catch (cause) {
    throw new InvalidArgumentError(`cannot read the file: ${cause instanceof Error ? cause.message : cause}`);
  }
  return { ...previous, ...parseEnvFile(text, file) };
}

const LINE =
  /^(?:export\s+)?([^\s=]+)\s*=\s*(?!\s)(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|([^"'](?:.*?\S)??|))\s*(?:(?<=\s|["'=])#.*)?$/;

/** Parses a file of `NAME=VALUE` lines. Values may be quoted, and `#` starts a comment. */
export function parseEnvFile(text: string, file: string): GivenParameters {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const entries = lines.flatMap((line, index) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const [, name, double, single, bare] = LINE.exec(line.trim()) ?? [];
    if (name === undefined)
      throw new InvalidArgumentError(`${file}:${index + 1}: expected NAME=VALUE on a single line`);
    return [[name, double?.replace(/\\(.)/g, unescaped) ?? single ?? bare ?? '']];
  });
  return Object.fromEntries(entries);
}

const unescaped = (_: string, letter: string): string => ({ n: '\n', t: '\t' })[letter] ?? letter;
