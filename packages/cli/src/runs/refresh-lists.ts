import { refreshListsCommand } from '@rolecall/controller/refresh-lists';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { printable } from '../views/printable.ts';

/** Number of trailing output characters to keep per host. Only the last line is shown. */
const TAIL_LENGTH = 2_000;

/**
 * Refreshes the package lists of the matching hosts. Returns the hosts on which that failed, after printing the reason
 * for each. They keep their old lists.
 */
export async function refreshLists(client: Client, { stderr }: Context, where: string): Promise<readonly string[]> {
  stderr.write('Refreshing the package lists…\n');
  const outputByHost = new Map<string, string>();
  const failed: string[] = [];
  for await (const event of client.stream('command.run', refreshListsCommand(where))) {
    if (event.is === 'output') {
      const text = Buffer.from(event.bytes, 'base64').toString('utf8');
      outputByHost.set(event.host, ((outputByHost.get(event.host) ?? '') + text).slice(-TAIL_LENGTH));
    }
    if (event.is !== 'ended' || event.exitCode === 0) continue;
    const reason = outputByHost.get(event.host)?.trim().split('\n').at(-1) || 'apt-get update did not finish';
    stderr.write(`warning: ${event.host}: the package lists could not be fetched: ${printable(reason)}\n`);
    failed.push(event.host);
  }
  return failed;
}
