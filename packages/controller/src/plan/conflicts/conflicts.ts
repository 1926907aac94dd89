import { type CatalogResource, type Declared, type HostName, showSource, type UseName } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isProgramRuntime } from '@rolecall/protocol/host-programs';
import { type KnownKind, kinds } from '@rolecall/resources';

interface Claim {
  readonly use: UseName;
  readonly resource: Declared;
}

/** Tracks which uses have declared each resource on each host. */
export class Claims {
  readonly #claims = new Map<string, Claim[]>();

  *[Symbol.iterator](): Iterator<Claim> {
    for (const claims of this.#claims.values()) yield* claims;
  }

  /** Returns the first use that declares a resource on a host, if any. */
  claimantOf(host: HostName, id: string): UseName | undefined {
    return this.#claims.get(`${host} ${id}`)?.[0]?.use;
  }

  /**
   * Records a use's resources. Two roles may declare a resource identically, or declare different parts of it.
   * Conflicting declarations throw an error with both source locations.
   */
  add(host: HostName, use: UseName, resources: readonly Declared[]): void {
    for (const resource of resources) {
      const key = `${host} ${resource.kind}:${resource.key}`;
      const others = this.#claims.get(key) ?? [];
      for (const other of others) {
        const clash = clashOf(resource, other.resource);
        if (clash === undefined) continue;
        throw new ControllerError(
          'conflict',
          `${use} and ${other.use} have conflicting declarations of ${clash} on ${host} ` +
            `(also declared at ${showSource(other.resource.source)})`,
          { at: resource.source },
        );
      }
      this.#claims.set(key, [...others, { use, resource }]);
    }
  }
}

type DesiredResource = Pick<CatalogResource, 'kind' | 'key' | 'params'>;
type Clash = (one: object, other: object) => string | undefined;

/** Describes the conflict between two declarations of a resource, or returns undefined if they are compatible. */
export function clashOf(resource: DesiredResource, other: DesiredResource): string | undefined {
  if (canonical(resource.params) === canonical(other.params)) return undefined;
  // Sites of different releases can share a host, and either one's script installs the same runtime.
  if (isProgramRuntime(resource)) return undefined;
  const what = `${resource.kind} ${resource.key}`;
  const clash = (kinds[resource.kind as string as KnownKind] as { readonly clash?: Clash } | undefined)?.clash;
  if (clash === undefined) return what;
  const part = clash(resource.params, other.params);
  return part && `${part} of ${what}`;
}
