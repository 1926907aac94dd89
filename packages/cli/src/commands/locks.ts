import type { LockName, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { titleOf } from '@rolecall/protocol/id-parts';
import { since } from '@rolecall/protocol/since';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { siteNameOption } from '../options/site-options.ts';
import { table } from '../views/table.ts';

/** `controller locks [release NAME]`: lists or releases cluster locks. */
export const define: Define = (command, context) => {
  listing(command, context, {
    ask: (client) => client.call('locks.list', {}),
    document: (locks) => ({ schema: 'rolecall/locks/1', locks }),
    text: (locks) => table(['LOCK', 'HELD BY', 'SITE', 'RUN', 'SINCE', 'STATE'], locks.map(asRow)),
  });
  siteNameOption(command.command('release <name>'))
    .description('release the lock of an unfinished recipe, or of a job whose result is unknown')
    .action(async (name: string, { siteName: site }: { readonly siteName?: string }) => {
      const { released } = await openClient(context).call('locks.release', {
        name: name as LockName,
        ...(site !== undefined && { site }),
      });
      if (!released)
        throw new ControllerError('not_found', `${name} is not locked.`, { hint: 'list the locks: controller locks' });
      context.stdout.write(`released ${name}\n`);
    });
};

const asRow = ({ name, holder, site, run, since: from, open }: Output<'locks.list'>[number]): string[] => [
  name,
  titleOf(holder),
  site,
  run,
  since(from),
  open ? 'in use' : 'held (outcome unknown)',
];
