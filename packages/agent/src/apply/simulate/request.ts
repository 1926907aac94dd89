import type { CatalogResource, Fault, JsonObject } from '@rolecall/protocol';

/** The work to simulate on a copy of the host. It contains secret values, so it is only ever sent through pipes. */
export interface SimulationRequest {
  readonly resources: readonly {
    readonly resource: CatalogResource;
    readonly params: JsonObject;
    readonly marked: boolean;
  }[];
  /** Resources that are no longer declared, in removal order. */
  readonly removed: readonly { readonly resource: CatalogResource; readonly params: JsonObject }[];
  readonly hide: readonly string[];
  /** The packs directory, which is the same on the host and in the copy. */
  readonly packs?: string | undefined;
}

/**
 * The result of applying a catalog to the copy. `untried` lists the resources that can't be simulated, as `KIND:KEY`.
 */
export interface Tried {
  readonly untried: readonly string[];
  /** The errors of validators that rejected a file. */
  readonly invalid: readonly string[];
  readonly fault?: Fault | undefined;
}
