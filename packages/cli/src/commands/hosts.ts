import type { HostName, HostRow, UpgradeEvent } from '@rolecall/protocol';
import { parseDiagnostic } from '@rolecall/protocol/diagnostic';
import { type Diagnostic, mergeDiagnostics } from '@rolecall/protocol/diagnostic-list';
import { since } from '@rolecall/protocol/since';
import { describeCommandWarning } from '../command-warning.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { expireHosts } from '../enroll/expire-hosts.ts';
import { type RemoveOptions, removeHost } from '../enroll/remove-host.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { parseLabels } from '../options/labels.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { diagnosticLines } from '../views/diagnostic-text.ts';
import { hostState } from '../views/host-state.ts';
import { printable } from '../views/printable.ts';
import { PLAIN } from '../views/style.ts';
import { table } from '../views/table.ts';

/** `controller hosts [EXPRESSION]`: lists hosts. Subcommands revoke, remove, label and upgrade them. */
export const define: Define = (command, context) => {
  listing(
    command.argument(
      '[expression]',
      'filter hosts: web-1,db-* or tier=app, or an expression such as "mem.total > 8GiB"',
    ),
    context,
    {
      ask: (client, _, [where]) => client.call('hosts.list', where === undefined ? {} : { where }),
      where: (_, [where]) => where,
      document: (hosts) => ({ schema: 'rolecall/hosts/1', hosts }),
      text: hostTable,
      diagnostics: certificateWarnings,
    },
  );
  command
    .command('revoke <host>')
    .description('disconnect a host immediately; it needs a new token to reconnect')
    .action(async (host: string) => {
      const { revoked } = await openClient(context).call('hosts.revoke', { host: host as HostName });
      context.stdout.write(revoked ? `revoked ${host}\n` : `${host} is already revoked\n`);
    });
  command
    .command('remove <host>')
    .description('list what stops without the agent, then uninstall it, leaving applied resources in place')
    .option(
      '--certificate-days <days>',
      "first reissue the host's service certificates for this many days (up to 3650)",
    )
    .option('-y, --yes', 'skip the confirmation prompt')
    .action((host: string, options: RemoveOptions) => removeHost(context, host as HostName, options));
  command
    .command('expire')
    .description('revoke the ephemeral hosts that are due, even if most of them are offline')
    .option('-y, --yes', 'skip the confirmation prompt')
    .action(({ yes }: { readonly yes?: boolean }) => expireHosts(context, yes === true));
  command
    .command('label <host> <change...>')
    .description('set labels (key=value) or remove them (key-); takes effect with the next plan')
    .action(async (host: string, changes: readonly string[]) => {
      const isRemoval = (change: string): boolean => change.endsWith('-') && !change.includes('=');
      const { labels } = await openClient(context).call('hosts.label', {
        host: host as HostName,
        set: parseLabels(changes.filter((change) => !isRemoval(change))),
        remove: changes.filter(isRemoval).map((change) => change.slice(0, -1)),
      });
      context.stdout.write(`${host} has ${labelText(labels) || 'no labels'}\n`);
    });
  const upgradeCommand = command
    .command('upgrade [expression]')
    .description(
      "upgrade agents to the controller's release; a host restores its old agent if the new one does not work",
    )
    .option('--concurrency <count>', 'number of hosts to upgrade at a time, after the first host', '20')
    .option('--jsonl', 'print each event as a line of JSON')
    .action(async (where = '*', options: UpgradeOptions) => {
      process.exitCode = await upgrade(context, where, options);
    });
  aliasOption(upgradeCommand, '--wave', '--concurrency');
  aliasOption(upgradeCommand, '--json', '--jsonl');
};

interface UpgradeOptions {
  readonly concurrency: string;
  readonly jsonl?: boolean;
}

/** Upgrades agents, printing each host's result as it finishes. The exit code is nonzero if any host failed. */
async function upgrade(context: Context, where: string, options: UpgradeOptions): Promise<number> {
  const wave = wholeNumber('--concurrency', options.concurrency, 1_000);
  let exit: number = EXIT.success;
  for await (const event of openClient(context).stream('hosts.upgrade', { where, wave })) {
    if (options.jsonl === true) context.stdout.write(`${JSON.stringify(event)}\n`);
    else context.stdout.write(`${upgradeLine(event)}\n`);
    if (event.is === 'failed' || event.is === 'undone') exit |= EXIT.hostFailed;
    if (event.is === 'unreachable') exit |= EXIT.hostUnreachable;
  }
  return exit;
}

function upgradeLine(event: UpgradeEvent): string {
  switch (event.is) {
    case 'upgraded':
      return `${event.host}: upgraded in ${event.seconds} s`;
    case 'current':
      return `${event.host}: already up to date`;
    case 'undone':
    case 'failed':
    case 'unreachable':
      return `${event.host}: ${event.is}: ${printable(event.why)}`;
    case 'stopped':
      return `upgrade stopped; ${event.left === 1 ? '1 remaining host was' : `${event.left} remaining hosts were`} skipped`;
  }
}

const certificateWarnings = (hosts: readonly HostRow[]): readonly Diagnostic[] =>
  mergeDiagnostics(
    hosts.flatMap(({ name, certificates = [] }) =>
      certificates.map(({ path, sentence }) =>
        describeCommandWarning(
          { code: 'certificate_at_risk', ...parseDiagnostic(sentence) },
          { subject: `certificate ${path}`, hosts: [name] },
        ),
      ),
    ),
  );

const hostTable = (hosts: readonly HostRow[]): string =>
  table(
    ['HOST', 'STATE', 'ADDRESS', 'SYSTEM', 'AGENT', 'SEEN', 'LABELS'],
    hosts.map((host) => [
      host.name,
      hostState(host),
      host.address,
      host.os ?? '?',
      `${host.agent ?? '?'}${host.behind === true ? ' (other)' : ''}`,
      host.lastSeen === null ? 'never' : since(host.lastSeen),
      labelText(host.labels),
    ]),
  ) +
  diagnosticLines(certificateWarnings(hosts), PLAIN)
    .map((line) => `${line}\n`)
    .join('') +
  (hosts.some(({ behind }) => behind === true)
    ? pasteable('some agents run a different release from the controller; run: controller hosts upgrade\n')
    : '');

const labelText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
