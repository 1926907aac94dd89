import { z } from 'zod';
import { HostName, RunId } from '../ids.ts';
import { MAX_EXCHANGE_BYTES } from '../limits.ts';
import { answers } from './route.ts';

const chunk = z.base64().max(Math.ceil(MAX_EXCHANGE_BYTES / 3) * 4);
const offset = z.int().min(0);

/** One round trip to a process on a host. Without `start`, it is safe to repeat. */
export const ExchangeRequest = z.strictObject({
  /** An id that the caller chooses. */
  process: z.string().min(1).max(64),
  /** Runs a command in the user's shell and home directory, as sshd does. */
  start: z
    .strictObject({
      command: z.string().max(131_072),
      user: z.string().min(1).max(256),
      tty: z.boolean(),
      /** Keeps firewall rules that cut the agent off. */
      mayDisconnect: z.literal(true).optional(),
    })
    .optional(),
  /** `last` closes standard input, unless it is a terminal. */
  input: z.strictObject({ at: offset, bytes: chunk, last: z.boolean() }).optional(),
  /** How much output the caller has. The host discards that much. */
  stdoutAt: offset,
  stderrAt: offset,
  /** Delays the response by up to ten seconds, until this happens or a full chunk of output is ready. */
  waitFor: z.enum(['output', 'exit']).optional(),
  /** Closes the process's pipes or terminal, and forgets it. */
  hangUp: z.literal(true).optional(),
});
export type ExchangeRequest = z.infer<typeof ExchangeRequest>;

export const ExchangeResponse = z.union([
  z.strictObject({
    /** Total input accepted. Input is not accepted while the process is too far behind. */
    inputAt: offset,
    stdout: chunk,
    stderr: chunk,
    /** Set with the last of the output. */
    exitCode: z.int().nullable(),
  }),
  /** The process could not start, or the host no longer knows it. */
  z.strictObject({ failure: z.string().max(2_000) }),
]);
export type ExchangeResponse = z.infer<typeof ExchangeResponse>;

export const exchangeRoutes = {
  /** Talks to a process of an Ansible run. Commands, input and output are never stored. */
  'ansible.exchange': answers(
    'operate',
    z.strictObject({ run: RunId, host: HostName, request: ExchangeRequest }),
    ExchangeResponse,
  ),
} as const;
