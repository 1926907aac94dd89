import type { ToAgentOf } from '@rolecall/protocol';
import { MAX_ADDRESSES, REVISION_OF_ADDRESSES, REVISION_OF_STANDBYS } from '@rolecall/protocol/limits';
import type { Link } from './link.ts';
import type { HubOptions } from './options.ts';

type AddressOptions = Pick<HubOptions, 'addresses' | 'ownAddresses'>;

/** Returns the addresses of all controllers, and those among them that belong to standbys. */
export function currentAddresses(options: AddressOptions): Omit<ToAgentOf<'addresses'>, 'type'> {
  // Agents reject a longer list.
  const addresses = (options.addresses?.() ?? []).slice(0, MAX_ADDRESSES);
  return { addresses, standbys: addresses.filter((url) => !options.ownAddresses?.includes(url)) };
}

/** Returns the address fields of `welcome` that an agent with this protocol revision understands. */
export function welcomeAddresses(
  options: AddressOptions,
  revision: number,
): Pick<ToAgentOf<'welcome'>, 'addresses' | 'standbys'> {
  if (options.addresses === undefined || revision < REVISION_OF_ADDRESSES) return {};
  const { addresses, standbys } = currentAddresses(options);
  return revision < REVISION_OF_STANDBYS || standbys.length === 0 ? { addresses } : { addresses, standbys };
}

export function sendAddresses(options: AddressOptions, links: Iterable<Link>): void {
  const message = { type: 'addresses', ...currentAddresses(options) } as const;
  for (const link of links) if (link.relay === undefined && link.revision >= REVISION_OF_STANDBYS) link.send(message);
}
