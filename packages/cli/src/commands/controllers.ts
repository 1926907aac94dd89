import { setTimeout as sleep } from 'node:timers/promises';
import type { Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { since } from '@rolecall/protocol/since';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { table } from '../views/table.ts';

type Controller = Output<'cluster.handover'>;

/** The leader first waits for running plans, and its successor may have to migrate the database. */
const HANDOVER_TIMEOUT_MS = 300_000;
const POLL_MS = 250;

/** `controller controllers status|handover`: shows the controllers that share a database, or changes their leader. */
export const define: Define = (command, context) => {
  listing(command.command('status', { isDefault: true }).description('list the leader and its standbys'), context, {
    ask: (client) => client.call('cluster.status', {}),
    document: (status) => ({ schema: 'rolecall/cluster/1', ...status }),
    text: ({ controllers }) => table(['CONTROLLER', 'URL', 'VERSION', 'LAST SEEN', 'STATE'], controllers.map(asRow)),
  });
  command
    .command('handover')
    .description('make a standby the leader; running applies continue there')
    .option('--to <controller>', 'its name or URL (default: the standby with the newest release)')
    .action(async (options: { readonly to?: string }) => {
      const client = openClient(context);
      const successor = await client.call('cluster.handover', options);
      context.stderr.write(`Handing over to ${successor.name}...\n`);
      await waitUntilLeading(successor, () => client.call('cluster.status', {}));
      context.stdout.write(`${successor.name} is now the leader.\n`);
    });
};

async function waitUntilLeading(
  { name, url }: Controller,
  status: () => Promise<Output<'cluster.status'>>,
): Promise<void> {
  let why = 'it timed out';
  for (const deadline = performance.now() + HANDOVER_TIMEOUT_MS; performance.now() < deadline; await sleep(POLL_MS)) {
    const current = await status().catch((error: Error) => {
      why = error.message;
    });
    const successor = current?.controllers.find((other) => other.name === name && other.url === url);
    if (successor?.state === 'leader') return;
    if (successor === undefined || (successor.state === 'standby' && successor.problem === null)) continue;
    why = successor.problem ?? `it is ${successor.state}`;
    break;
  }
  throw new ControllerError('handover_failed', `${name} did not take over: ${why}`, {
    hint: 'Check its log, and run: controller controllers status',
  });
}

const asRow = ({ name, url, version, seen, state, problem }: Controller): string[] => [
  name,
  url,
  version,
  since(seen),
  problem === null ? state : `${state} (cannot lead: ${problem})`,
];
