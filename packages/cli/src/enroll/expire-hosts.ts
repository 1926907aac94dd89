import { confirm } from '../confirm.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';

/** Lists the ephemeral hosts that are due, and expires exactly those once the operator agrees. */
export async function expireHosts(context: Context, isConfirmed: boolean): Promise<void> {
  const client = openClient(context);
  const { due } = await client.call('hosts.expire', { hosts: [] });
  if (due.length === 0) {
    context.stdout.write('No host is due to expire.\n');
    return;
  }
  context.stdout.write(`Due to expire: ${due.join(', ')}\n`);
  if (
    !isConfirmed &&
    !(await confirm('Revoke these hosts? They will need a new token to reconnect.', context, 'expire'))
  ) {
    process.exitCode = EXIT.refused;
    return;
  }
  const { expired } = await client.call('hosts.expire', { hosts: due });
  context.stdout.write(`Expired ${expired.length} of ${due.length}.\n`);
}
