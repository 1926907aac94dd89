import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Caller } from '../../contract/handler.ts';
import type { ServiceCa } from '../../pki/ca/service-ca.ts';
import type { RenewalDeps } from '../../pki/renewal/renewals.ts';
import type { AdHocCommands } from '../commands/ad-hoc-commands.ts';

/** Long enough for a service to reload. */
const TIMEOUT_MS = 90_000;
const MAX_OUTPUT_LENGTH = 1024 * 1024;

/** Runs a command on the host as root. Throws if the host cannot be reached. */
export type Exec = (argv: readonly string[]) => Promise<Record<'stdout' | 'stderr', string> & { readonly ok: boolean }>;

/** The host that is being removed, and the dependencies of its removal. */
export interface Removal extends Omit<RenewalDeps, 'serviceCa'> {
  readonly serviceCa: Pick<ServiceCa, 'issueFor' | 'generations'>;
  readonly host: HostName;
  readonly operator: string;
  readonly exec: Exec;
}

export const notRemoved = (host: HostName, why: string, hint: string): ControllerError =>
  new ControllerError('not_removed', `could not remove the agent from ${host}: ${why}`, { hint });

export const lastLine = (text: string): string => text.trim().split('\n').at(-1) || 'it printed no error';

export const execOn =
  (commands: AdHocCommands, host: HostName, { operator, signal }: Caller): Exec =>
  async (argv) => {
    const output = { stdout: '', stderr: '' };
    // The command's own timeout is up to the host, which may have lost power.
    const bounded = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS + 10_000)]);
    const options = { operator, signal: bounded, shown: ['hosts remove'], needsAllOutput: true };
    let why = 'no response';
    for await (const event of commands.on([host], { argv: [...argv], tty: false, timeoutMs: TIMEOUT_MS }, options)) {
      if (event.is === 'ended') return { ...output, ok: event.exitCode === 0 };
      if ('reason' in event) why = event.reason;
      if (event.is !== 'output') continue;
      output[event.stream === 'stdout' ? 'stdout' : 'stderr'] += Buffer.from(event.bytes, 'base64').toString();
      if (output.stdout.length + output.stderr.length > MAX_OUTPUT_LENGTH) return { ...output, ok: false };
    }
    throw notRemoved(
      host,
      `it did not report what would stop (${why})`,
      `try again when it is connected. If the host no longer exists, run: controller hosts revoke ${host}`,
    );
  };
