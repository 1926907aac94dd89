import type { InstanceId, Output } from '@rolecall/protocol';
import { since } from '@rolecall/protocol/since';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { siteNameOption } from '../options/site-options.ts';
import { table } from '../views/table.ts';

interface SettleOptions {
  readonly siteName?: string;
}

/** `controller identity [restore|forget INSTANCE]`: manages the files that identify cluster members. */
export const define: Define = (command, context) => {
  listing(command, context, {
    ask: (client) => client.call('identity.list', {}),
    document: (identities) => ({ schema: 'rolecall/identities/1', identities }),
    text: (identities) => table(['INSTANCE', 'FILE', 'SITE', 'SHA-256', 'AGO', 'STATE'], identities.map(asRow)),
  });
  siteNameOption(command.command('restore <instance> [path]'))
    .description('restore lost or changed files from the backup on the next apply')
    .action((instance: string, path: string | undefined, options: SettleOptions) =>
      settle(context, { instance, path, as: 'restore' }, options),
    );
  siteNameOption(command.command('forget <instance> [path]'))
    .description('accept the current files, or let the service create new ones; the backup is kept as a secret')
    .action((instance: string, path: string | undefined, options: SettleOptions) =>
      settle(context, { instance, path, as: 'forget' }, options),
    );
};

const asRow = ({ instance, path, site, sha256, at, restore }: Output<'identity.list'>[number]): string[] => [
  instance,
  path,
  site,
  sha256.slice(0, 12),
  since(at),
  restore ? 'restore pending' : 'kept',
];

interface IdentitySelector {
  readonly instance: string;
  readonly path: string | undefined;
  readonly as: 'restore' | 'forget';
}

async function settle(
  context: Context,
  { instance, path, as }: IdentitySelector,
  options: SettleOptions,
): Promise<void> {
  const { paths } = await openClient(context).call('identity.settle', {
    instance: instance as InstanceId,
    path: path ?? null,
    site: options.siteName ?? null,
    as,
  });
  const outcome = as === 'restore' ? 'will be restored by the next apply' : 'is now allowed to change';
  for (const settledPath of paths) context.stdout.write(`${settledPath} of ${instance} ${outcome}\n`);
}
