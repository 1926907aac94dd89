import type { AnsibleResult, HostName } from '@rolecall/protocol';
import { NotEnrolled } from './host-resolver.ts';

/** A host's entry in the inventory. */
export interface InventoryHost {
  readonly enrolledName: string | null;
  readonly name: string;
  readonly address: string;
  readonly port: number | null;
  /** Its connection is local, or bypasses the agents. */
  readonly withoutAgent: boolean;
}

/** Returns the enrolled host that an inventory entry refers to. Throws or returns undefined if there is none. */
export type ResolveHost = (
  host: Omit<InventoryHost, 'withoutAgent'>,
) => HostName | undefined | Promise<HostName | undefined>;

/** A message from the callback plugin. The controller validates its contents. */
export interface CallbackMessage {
  /** The hosts that Ansible is about to use. */
  readonly hosts?: readonly InventoryHost[];
  readonly result?: Omit<AnsibleResult, 'host' | 'delegates'> & {
    readonly host: InventoryHost;
    readonly delegates: readonly InventoryHost[];
  };
  readonly recap?: { readonly failed: readonly InventoryHost[]; readonly unreachable: readonly InventoryHost[] };
}

/** Inventories allow more characters than the controller does. */
const toHostName = (name: string) =>
  (name
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '-')
    .slice(0, 63)
    .replace(/^-+|-+$/g, '') || 'unnamed') as HostName;

/** Replaces the inventory's hosts in a message with the controller's names for them. */
export async function withHostNames({ hosts, result, recap }: CallbackMessage, resolve: ResolveHost) {
  // The connection plugin reports why a host cannot be resolved, but a play must not start with a doubtful one.
  const find = (host: InventoryHost) =>
    Promise.resolve(host)
      .then(({ withoutAgent, ...target }) => (withoutAgent ? undefined : resolve(target)))
      .catch((error: unknown) =>
        hosts === undefined || error instanceof NotEnrolled ? undefined : Promise.reject(error),
      );
  const enrolled = async (list: readonly InventoryHost[]) =>
    (await Promise.all(list.map(find))).flatMap((name) => name ?? []);
  const nameOf = async (host: InventoryHost) => (await find(host)) ?? toHostName(host.name);
  return {
    hosts: hosts && (await enrolled(hosts)),
    result: result && { ...result, host: await nameOf(result.host), delegates: await enrolled(result.delegates) },
    recap: recap && {
      failed: await Promise.all(recap.failed.map(nameOf)),
      unreachable: await Promise.all(recap.unreachable.map(nameOf)),
    },
  };
}
