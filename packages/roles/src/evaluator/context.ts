import type { Facts, JsonObject, Member, RoleContext } from '@rolecall/protocol';
import { isUnmeasured } from '@rolecall/protocol/unmeasured-mounts';
import { areWithheld, WITHHELD, WITHHELD_ADDRESS, withheldMessage } from '@rolecall/protocol/withheld';
import { splitParams } from '../backups/cluster-backups.ts';
import type { ErasedDefinition } from '../definition.ts';
import { RoleError } from '../error.ts';
import { revive } from '../plain.ts';
import type { BuiltSite } from '../site.ts';

/** Returns the role definition for a use. */
export function definitionOf(site: BuiltSite, name: string): ErasedDefinition {
  const use = site.document.uses.find((known) => known.use === name);
  const definition = use === undefined ? undefined : site.definitions.get(use.role);
  if (definition === undefined) throw new RoleError('unknown_use', `this site has no use called ${name}`);
  return definition;
}

/** Makes the size of a ZFS or network mount throw. Agents report it as 0, from which a role would compute nonsense. */
function withoutUnmeasuredSizes(peer: Member): Member {
  const { mounts } = (peer.facts ?? {}) as Partial<Facts>;
  if (!Array.isArray(mounts) || !mounts.some(isUnmeasured)) return peer;
  const guard = ({ size: _, ...mount }: (typeof mounts)[number]) =>
    Object.defineProperty(mount, 'size', {
      get: () => {
        const problem = `the size of ${mount.path} on ${peer.name} is unknown, because ${mount.type} mounts are not measured`;
        throw new RoleError('unknown_fact', `${problem}. Skip such mounts, or pass the size as a parameter`);
      },
    });
  const facts = { ...(peer.facts as JsonObject), mounts: mounts.map((it) => (isUnmeasured(it) ? guard(it) : it)) };
  // `addressIn` is not enumerable.
  return Object.freeze(
    Object.defineProperties({} as Member, {
      ...Object.getOwnPropertyDescriptors(peer),
      facts: { value: facts, enumerable: true },
    }),
  );
}

/** Makes withheld properties throw, so that a role cannot mistake them for empty ones and write a wrong configuration. */
function guarded(peer: Member): Member {
  if (!areWithheld(peer.facts)) return withoutUnmeasuredSizes(peer);
  const member = { ...peer };
  for (const property of ['facts', 'addressIn', ...(peer.address === WITHHELD_ADDRESS ? ['address', 'labels'] : [])]) {
    Object.defineProperty(member, property, {
      get: () => {
        throw new RoleError(WITHHELD, withheldMessage(peer.name, property === 'addressIn' ? 'addresses' : property));
      },
    });
  }
  return Object.freeze(member);
}

interface Members {
  readonly all: readonly Member[];
  readonly byName: ReadonlyMap<string, Member>;
}

/** The calls for one use share their peers. Searching them for each host would take quadratic time. */
const indexed = new WeakMap<readonly Member[], Members>();

function membersOf(peers: readonly Member[]): Members {
  const known = indexed.get(peers);
  if (known !== undefined) return known;
  const all = peers.map(guarded);
  const members = { all, byName: new Map(all.map((member) => [member.name, member])) };
  indexed.set(peers, members);
  return members;
}

/** Builds the context for a cluster-level function, replacing secret markers with `Secret` objects. */
export const forCluster = ({ use, params, peers, record, decided }: RoleContext) => ({
  use,
  ...splitParams(params),
  // A copy, because roles sort it in place.
  peers: membersOf(peers).all.slice(),
  record,
  decided: revive(decided),
});

/** Builds the context for a host-level function. */
export function forHost(call: RoleContext & { readonly host: string }) {
  const host = membersOf(call.peers).byName.get(call.host);
  if (host === undefined) throw new RoleError('unknown_host', `${call.host} is not a member of ${call.use}`);
  return { ...forCluster(call), host };
}

/** Calls a role function. Throws if it returns a promise, because evaluation is synchronous. */
export function run(part: unknown, context: object, name: string): unknown {
  if (typeof part !== 'function') throw new RoleError('bad_role', `the role has no \`${name}\``);
  const result: unknown = part(context);
  if (result instanceof Promise) throw new RoleError('bad_role', `\`${name}\` must not be async`);
  return result;
}
