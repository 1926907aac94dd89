import { z } from 'zod';
import type { timer } from '../kinds.ts';

type TimerOptions = Pick<
  Parameters<typeof timer>[1],
  'argv' | 'calendar' | 'spreadMs' | 'catchUp' | 'timeoutMs' | 'mutex' | 'mutexWaitMs'
>;

/** The copies that a host takes of its data on a schedule, and keeps on its own disk. */
export type LocalCopies = {
  /** The timers by name, with the options of `timer`. Each `argv` takes one copy. */
  readonly timers: Readonly<Record<string, TimerOptions>>;
} & (
  | {
      /** Contains each copy as a file or directory `NAME`, and its manifest as `.manifests/NAME`. */
      readonly directory: string;
      /** Matches the names of finished copies, such as `ledger-*.dump`. */
      readonly pattern: string;
      /** How many copies to keep, not counting held ones. */
      readonly keep: number;
      /**
       * Deletes the part of a copy that is outside `directory`. Its last argument is the copy's name. The size of such a
       * copy comes from the line `note bytes N` in its manifest.
       */
      readonly delete?: readonly string[];
    }
  | {
      /**
       * For a tool that stores and deletes the copies itself. Prints one line for each: its name, its time in Unix seconds,
       * its size in bytes, and the reason if it is held.
       */
      readonly list: readonly string[];
    }
);

/** Returns a validation error, or undefined if the declaration is valid. `timer` validates its own options. */
export function findCopiesProblem(copies: unknown): string | undefined {
  const argv = z.array(z.string()).min(1);
  const timers = z
    .record(z.string(), z.looseObject({ argv, user: z.never('the command must run as root').optional() }))
    .refine((all) => Object.keys(all).length > 0, 'expected at least one timer');
  const schema = Object.hasOwn(Object(copies), 'list')
    ? z.strictObject({ timers, list: argv })
    : z.strictObject({
        timers,
        directory: z.string().regex(/^\/.+$/, 'expected an absolute path'),
        pattern: z.string().regex(/^[^./][^/]*$/, 'must not start with a dot, or contain a slash'),
        keep: z.int().min(1),
        delete: argv.optional(),
      });
  const [issue] = schema.safeParse(copies).error?.issues ?? [];
  return issue && `\`${['localCopies', ...issue.path].join('.')}\`: ${issue.message}`;
}
