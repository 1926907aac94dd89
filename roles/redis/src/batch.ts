import { type Answered, type Answers, type Asked, ask, type RawAnswers, RoleError } from '@rolecall/roles';
import { BATCH_PROGRAM } from './programs.ts';

type Output = RawAnswers['command'];

/** One command of a batch. Its result is absent if `parse` returns undefined. */
export interface Part<T> {
  readonly argv: readonly string[];
  readonly parse: (output: Output) => T | undefined;
}
export type Batch<Results> = { readonly [Name in keyof Results]: Answered<Results[Name]> };

interface BatchOptions {
  readonly group?: string;
  readonly reads?: 'everything';
  /** For all commands together. */
  readonly timeoutMs: number;
}

/** The shell adds the number of a fatal signal to this. */
const KILLED = 128;

/** @throws RoleError unless all commands ran to their end, because a missing result must not pass for an absent one */
function outputsOf({ stdout, stderr }: Output, names: readonly string[]): readonly Output[] {
  const sections = [...stdout.matchAll(/(.*?)\n--- exit code (\d+)\n/gsy)];
  const outputs = sections.map(([, text = '', code]) => ({ exitCode: Number(code), stdout: text, stderr }));
  if (outputs.length === names.length && outputs.every(({ exitCode }) => exitCode <= KILLED)) return outputs;
  throw new RoleError('bad_answer', `the queries ${names.join(', ')} did not finish on a host: try again`);
}

/** Runs several commands as one query, because each query starts its own sandbox. */
export function askBatch<Results>(
  parts: { readonly [Name in keyof Results]: Part<Results[Name]> },
  options: BatchOptions,
): Asked<Batch<Results>> {
  const entries = Object.entries<Part<unknown>>(parts);
  const parse = (output: Output): Batch<Results> => {
    const outputs = outputsOf(output, Object.keys(parts));
    const answers = entries.map(([name, part], index) => {
      const value = part.parse(outputs[index] as Output);
      return [
        name,
        value === undefined ? { is: 'absent', reason: 'the response has no value' } : { is: 'value', value },
      ];
    });
    return Object.fromEntries(answers);
  };
  const words = entries.flatMap(([, { argv }]) => [`${argv.length}`, ...argv]);
  return ask.command(['sh', '-c', BATCH_PROGRAM, 'batch', ...words], { ...options, parse });
}

/** Returns each host's result for one command. If a whole batch is absent or unknown, so is each of its commands. */
export const answersTo = <Results, Name extends keyof Results>(
  batches: Answers<Batch<Results>>,
  name: Name,
): Answers<Results[Name]> =>
  Object.fromEntries(
    Object.entries(batches).map(([host, batch]) => [host, batch.is === 'value' ? batch.value[name] : batch]),
  );
