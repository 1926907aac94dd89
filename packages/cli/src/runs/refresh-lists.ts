import { refreshFailures, refreshListsCommand } from '@rolecall/controller/refresh-lists';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { printable } from '../views/printable.ts';

/**
 * Refreshes the package lists of the matching hosts. Returns the hosts on which that failed, after printing the reason
 * for each. They keep their old lists.
 */
export async function refreshLists(client: Client, { stderr }: Context, where: string): Promise<readonly string[]> {
  stderr.write('Refreshing the package lists…\n');

  const failed = await refreshFailures(client.stream('command.run', refreshListsCommand(where)));
  for (const { host, reason } of failed)
    stderr.write(`warning: ${host}: the package lists could not be fetched: ${printable(reason)}\n`);
  return failed.map(({ host }) => host);
}
