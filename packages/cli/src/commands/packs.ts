import type { PackRow, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { since } from '@rolecall/protocol/since';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { commandWithAlias } from '../options/aliases.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';

/** `controller packs [list|show|trust|revoke]`: manages packs, the code of resource kinds that roles provide. */
export const define: Define = (command, context) => {
  for (const listCommand of [
    command,
    command.command('list').description('list packs, and whether agents may load them'),
  ]) {
    listing(listCommand, context, {
      ask: (client) => client.call('packs.list', {}),
      document: (packs) => ({ schema: 'rolecall/packs/1', packs }),
      text: (packs) => table(['PACK', 'KIND', 'PACKAGE', 'BYTES', 'STATE', 'BY', 'SINCE'], packs.map(asRow)),
    });
  }
  command
    .command('show <sha256>')
    .description("print a pack's code, which runs as root on hosts")
    .action(async (name: string) => {
      const { text } = await openClient(context).call('packs.show', { pack: parseHash(name) });
      context.stdout.write(printable(text));
    });
  for (const trust of commandWithAlias(command, 'trust <sha256>', 'admit <sha256>')) {
    trust.description('allow agents to load a pack; recorded in the audit log').action(async (name: string) => {
      const { kind, pack } = await openClient(context).call('packs.admit', { pack: parseHash(name) });
      context.stdout.write(`trusted pack ${pack} for ${kind}\n`);
    });
  }
  command
    .command('revoke <sha256>')
    .description(
      'stop agents from loading a pack; takes effect immediately on connected hosts, and on others before they get work',
    )
    .action(async (name: string) => {
      const { kind, pack } = await openClient(context).call('packs.revoke', { pack: parseHash(name) });
      context.stdout.write(`revoked pack ${pack} for ${kind}\n`);
    });
};

const asRow = ({ pack, kind, package: name, version, bytes, state, by, at }: PackRow): string[] =>
  [pack, kind, name === '' ? '-' : `${name} ${version}`, String(bytes), state, by ?? '-', since(at)].map(printable);

/** Requires the full hash, so that exactly the reviewed code is admitted. */
function parseHash(name: string): Sha256 {
  if (/^[0-9a-f]{64}$/.test(name)) return name as Sha256;
  throw new ControllerError('usage', `invalid pack "${name}": expected a full SHA-256 (64 lowercase hex digits)`, {
    hint: 'to list packs, run: controller packs list',
  });
}
