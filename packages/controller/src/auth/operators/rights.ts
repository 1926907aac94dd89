import type { Grant, RunScope } from '@rolecall/protocol';
import { coversEverything, coversSecret, listsMethod, readsFiles, runsCode } from '@rolecall/protocol/grant-rights';
import type { Reach } from '../../query/reach.ts';
import type { Database } from '../../store/core/database.ts';
import { reachOf } from './reach.ts';

/** Returns the scope for sites that an operator submits, or none if nothing limits them. */
export function scopesFor(operator: string, grants: readonly Grant[], reach: Reach | undefined): readonly RunScope[] {
  if (reach === undefined && grants.some((grant) => runsCode(grant) && coversEverything(grant))) return [];
  return [{ operator, grants: [...grants], ...(reach && { within: [...reach.where] }) }];
}

/** Merges lists of scopes, removing duplicates. */
export const allScopes = (...lists: readonly (readonly RunScope[] | undefined)[]): readonly RunScope[] => [
  ...new Map(lists.flatMap((list) => list ?? []).map((scope) => [JSON.stringify(scope), scope])).values(),
];

/** An operator's rights on each host. Labels are cached, so use an instance for only one call or run. */
export class Rights {
  readonly operator: string;
  /** The hosts whose facts the operator may see. Undefined means all hosts. */
  readonly visible: Reach | undefined;
  /** The hosts whose files the operator may read. Undefined means all hosts. */
  readonly #readable: Reach | undefined;
  readonly #siteGrants: readonly { readonly grant: Grant; readonly hosts: Reach | undefined }[];

  constructor(database: Database, operator: string, grants: readonly Grant[]) {
    const hostsOf = (some: readonly Grant[]) => reachOf(database, operator, 'runs.start', some);
    const general = grants.filter(({ runbooks }) => runbooks === undefined);
    const operating = general.filter(({ access }) => access !== 'view');
    this.operator = operator;
    this.visible = hostsOf(grants.filter(showsFacts));
    this.#readable = hostsOf(grants.filter(readsFiles));
    // Without an operating grant, a site can only be validated.
    this.#siteGrants = (operating.length > 0 ? operating : general).map((grant) => ({
      grant,
      hosts: hostsOf([grant]),
    }));
  }

  sees(host: string): boolean {
    return this.visible?.has(host) ?? true;
  }

  readsFilesOn(host: string): boolean {
    return this.#readable?.has(host) ?? true;
  }

  /** Whether the operator may read files on every host of a grant, judged by its expression alone. */
  readsFilesOnAllOf({ where }: Grant): boolean {
    return this.#readable === undefined || (where !== undefined && this.#readable.where.includes(where));
  }

  /** Whether a site may use the secret on at least some hosts. */
  knowsSecret(name: string): boolean {
    return this.#siteGrants.some(({ grant }) => coversSecret(grant, name));
  }

  /**
   * Returns the grants that decide what may be delivered to a host. A plan already delivers secrets, so on a host where
   * the operator is root, grants that need approval do not count.
   */
  grantsOn(host: string): readonly Grant[] {
    const covering = this.#siteGrants.filter(({ hosts }) => hosts?.has(host) ?? true).map(({ grant }) => grant);
    const asRoot = covering.filter(runsCode);
    return asRoot.length > 0 ? asRoot : covering;
  }

  /** Whether one grant covers both hosts, so that data of `source` may go to `target`. */
  connects(source: string, target: string): boolean {
    const grants = this.grantsOn(target);
    return this.#siteGrants.some(({ grant, hosts }) => grants.includes(grant) && (hosts?.has(source) ?? true));
  }
}

const showsFacts = (grant: Grant): boolean =>
  ['facts.get', 'query', 'runs.start'].some((method) => listsMethod(grant, method));
