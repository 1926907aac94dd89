import type { Output } from '@rolecall/protocol';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { table } from '../views/table.ts';

/** `controller relays [add | revoke]`: manages the controller's relays. */
export const define: Define = (command, context) => {
  listing(command, context, {
    ask: (client) => client.call('relays.list', {}),
    document: (relays) => ({ schema: 'rolecall/relays/1', relays }),
    text: (relays) => table(['RELAY', 'URL', 'STATE', 'VERSION', 'HOSTS CONNECTED'], relays.map(asRow)),
  });
  command
    .command('add')
    .description('register a relay, and print the command that starts it')
    .argument('<name>', 'a name for the relay')
    .argument('<url>', 'the address at which its hosts reach it, such as https://relay.example.net:7443')
    .option('--replace', 'disconnect the existing relay of this name, and hand its hosts to the new one')
    .action(async (name: string, url: string, options: { readonly replace?: true }) => {
      const { token, expires } = await openClient(context).call('relays.add', { name, url, ...options });
      context.stderr.write(`run this on the relay's machine before ${new Date(expires).toISOString()}:\n`);
      context.stdout.write(`controller relay --join ${token}\n`);
    });
  command
    .command('revoke <name>')
    .description('disconnect a relay permanently, which takes its hosts offline')
    .action(async (name: string) => {
      await openClient(context).call('relays.revoke', { name });
      context.stdout.write(`revoked ${name}\n`);
    });
};

const asRow = ({ name, url, state, version, hosts, connectedHosts }: Output<'relays.list'>[number]): string[] => [
  name,
  url,
  state,
  version ?? '-',
  `${connectedHosts} of ${hosts}`,
];
