import type { HostName, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Define } from '../define.ts';
import { type ProxyOptions, proxyOf } from '../enroll/proxy-options.ts';
import { addSshOptions, refuseSshOptions, type SshOptions } from '../enroll/ssh-options.ts';
import { pasteable } from '../hints/pasteable.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { durationWithin } from '../options/duration.ts';
import { parseLabels } from '../options/labels.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { table } from '../views/table.ts';

interface Options extends SshOptions, ProxyOptions {
  readonly host?: string;
  readonly label: readonly string[];
  readonly relay?: string;
  readonly ttl?: string;
  readonly cloudInit?: true;
  readonly uses: string;
  readonly automatic?: true;
  readonly expireAfter?: string;
}

const LINE_TTL = '1h';
/** Long enough to plan and review the VMs, and for them to boot. */
const CLOUD_INIT_TTL = '1d';
const MAX_TTL = '30d';

const EXAMPLES = `
Examples:
  controller enroll --ssh web-1 deploy@db-1      # install the agent through SSH
  controller enroll --ssh --inventory hosts.ini  # the same for an Ansible inventory
  controller enroll --host db-1                  # print a command to paste on db-1`;

/**
 * `controller enroll`: enrolls hosts through SSH, or prints a command or cloud-init user data that does. `list` and
 * `revoke` manage issued tokens.
 */
export const define: Define = (command, context) => {
  command
    // `enroll list` has a --json of its own.
    .enablePositionalOptions()
    .option('--host <name>', "name for the host (default: the machine's hostname, if not taken)")
    .option('--label <key=value>', 'a label to add to the host; may be repeated', collect, [])
    .option(
      '--ttl <duration>',
      `token lifetime, at most ${MAX_TTL} (default: ${LINE_TTL}, or ${CLOUD_INIT_TTL} with --cloud-init; VMs must boot within this time)`,
    )
    .option('--automatic', 'let sites that opt in configure these hosts without an operator')
    .option('--expire-after <duration>', 'revoke each host once it has been offline for this long')
    .option('--uses <count>', 'number of hosts that can use the token', '1')
    .option('--relay <name>', 'the relay through which the hosts enroll and connect')
    .option('--proxy <url>', 'HTTP proxy through which the hosts connect and download (or ROLECALL_PROXY)')
    .option('--proxy-bypass <list>', 'comma-separated domains and networks that the hosts reach without the proxy')
    .option('--cloud-init', 'print user data for VMs that enroll themselves on their first boot');
  addSshOptions(command)
    .addHelpText('after', EXAMPLES)
    .action(async (options: Options) => {
      if (options.ssh !== undefined) {
        const { enrollOverSsh } = await import('../enroll/enroll-over-ssh.ts');
        process.exitCode = await enrollOverSsh(context, options);
        return;
      }
      refuseSshOptions(command);
      const uses = wholeNumber('--uses', options.uses, 10_000);
      if (options.cloudInit && options.host !== undefined && uses > 1) throw sharedNameError();
      const { line, cloudInit, id, expires } = await openClient(context).call('enroll.create', {
        ...(options.host === undefined ? {} : { host: options.host as HostName }),
        labels: parseLabels(options.label),
        ttlMs: durationWithin('--ttl', options.ttl ?? (options.cloudInit ? CLOUD_INIT_TTL : LINE_TTL), '1s', MAX_TTL),
        uses,
        ...(options.automatic && { automatic: true }),
        ...(options.expireAfter !== undefined && {
          expireAfterMs: durationWithin('--expire-after', options.expireAfter, '1s', '365d'),
        }),
        ...(options.relay !== undefined && { relay: options.relay }),
        ...proxyOf(options, context.environment),
        ...(options.cloudInit ? { cloudInit: true } : {}),
      });
      context.stdout.write(cloudInit ?? `${line}\n`);
      if (cloudInit === undefined) return;
      const hosts = uses === 1 ? 'one VM' : `${uses} VMs`;
      const until = new Date(expires).toISOString();
      context.stderr.write(
        pasteable(`valid for ${hosts} until ${until}; to revoke it, run: controller enroll revoke ${id}\n`),
      );
    });
  listing(command.command('list').description('list tokens that can still be used'), context, {
    ask: (client) => client.call('enroll.list', {}),
    document: (tokens) => ({ schema: 'rolecall/enrolment-tokens/1', tokens }),
    text: (tokens) => table(['TOKEN', 'HOST', 'EXPIRES', 'USES LEFT'], tokens.map(asRow)),
  });
  command
    .command('revoke <token>')
    .description('revoke a token')
    .action(async (id: string) => {
      const { revoked } = await openClient(context).call('enroll.revoke', { id });
      if (!revoked)
        throw new ControllerError('not_found', `the enrollment token ${id} does not exist, or is already revoked.`, {
          hint: 'list them: controller enroll list',
        });
      context.stdout.write(`revoked ${id}\n`);
    });
};

const asRow = ({ id, host, expires, usesLeft }: Output<'enroll.list'>[number]): string[] => [
  id,
  host ?? 'any',
  new Date(expires).toISOString(),
  String(usesLeft),
];

const sharedNameError = (): ControllerError =>
  new ControllerError('usage', '--host would give every VM the same name, so each would replace the previous one', {
    hint: 'omit --host to enroll each VM under its own hostname',
  });

const collect = (value: string, previous: readonly string[]): readonly string[] => [...previous, value];
