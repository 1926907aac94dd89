import type { Deadline, HostName, RemovalReport } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { confirm } from '../confirm.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { printable } from '../views/printable.ts';

export interface RemoveOptions {
  readonly yes?: boolean;
  readonly certificateDays?: string;
}

const OLD_CONTROLLER =
  'The controller is too old to list what stops. Nothing will renew the certificates on this host.\n';

/** `controller hosts remove`: lists what stops and what stays, and then uninstalls the agent. */
export async function removeHost(context: Context, host: HostName, options: RemoveOptions): Promise<void> {
  const { yes, certificateDays: days } = options;
  const input = {
    host,
    ...(days !== undefined && { certificateDays: wholeNumber('--certificate-days', days, 3_650) }),
  };
  const client = openClient(context);
  const { report } = await client.call('hosts.remove', { ...input, dryRun: true }).catch((error: Error) => {
    // Earlier controllers reject the unknown field.
    if (!error.message.includes('dryRun')) throw error;
    if (days === undefined) return { report: undefined };
    throw new ControllerError('not_removed', 'the controller is too old for --certificate-days', {
      hint: 'upgrade the controller and its agents, then try again',
    });
  });
  context.stdout.write(report === undefined ? OLD_CONTROLLER : reportText(host, report));
  if (days === undefined && report?.deadlines.length)
    context.stdout.write('To reissue the certificates for longer first, use --certificate-days.\n');
  const question = `Uninstall the agent from ${host}? Applied resources will remain, but can no longer be rolled back.`;
  if (yes !== true && !(await confirm(question, context, 'remove'))) {
    process.exitCode = EXIT.refused;
    return;
  }
  const done = await client.call('hosts.remove', input);
  context.stdout.write(section(`Certificates on ${host} now`, (done.report?.deadlines ?? []).map(deadlineLine)));
  context.stdout.write(`uninstalled the agent from ${host}\n`);
}

const dated = (when: string, what: string): string => `${when.padEnd(10)}  ${what}`;

const deadlineLine = ({ at, what }: Deadline): string =>
  dated(at === null ? 'unknown' : new Date(at).toISOString().slice(0, 10), what);

const section = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : `${title}:\n${lines.map((line) => `  ${printable(line)}\n`).join('')}`;

const reportText = (host: HostName, { deadlines, stops, stays, unknown }: RemovalReport): string =>
  section(`Stops on ${host}`, [...stops.map((what) => dated('now', what)), ...deadlines.map(deadlineLine)]) +
  section(
    `Stays on ${host}`,
    stays.flatMap(({ title, items }) => [`${title}:`, ...items.map((item) => `  ${item}`)]),
  ) +
  section('Unknown', unknown);
