import type { CatalogResource, Change, Difference, JsonObject } from '@rolecall/protocol';
import type { AnyProvider, Host, Observed, PendingRestart, RecordedStep } from '@rolecall/resources';
import { compare } from '@rolecall/resources/compare';
import type { DeclarationRef } from '../../state/ledger/ledger.ts';

/** A catalog resource together with everything needed to apply it. */
export interface BoundResource {
  /** Zero-based index in the catalog. */
  readonly index: number;
  readonly resource: CatalogResource;
  /** Parameters with secret values substituted. Never persisted. */
  readonly params: JsonObject;
  /** True if the parameters contained a secret marker. */
  readonly marked: boolean;
  readonly provider: AnyProvider;
  /** The host, scoped to this resource's work. */
  readonly host: Host;
  /** Values to redact. */
  readonly hide: readonly string[];
  /** Names of the parts that its parameters no longer manage. */
  readonly letGo?: readonly string[] | undefined;
  /** The action to take instead of converging it. */
  readonly instead?: UndeclaredAction | undefined;
  /** A change to its removal action. Nothing is written for this, but the host has to record it. */
  readonly fate?: Difference | undefined;
  /** Parameters that the last apply declared, and that stay in effect without being declared. */
  readonly omitted?: readonly string[] | undefined;
  /** In a plan, the parameters that it was last applied with, if its kind asks for them. */
  readonly before?: object;
  /** Its declaration's location, if that isn't `index` in the catalog being applied. */
  readonly place?: DeclarationRef | undefined;
  /** The services and commands of other instances that a write triggers. */
  readonly otherListeners?: readonly Listener[] | undefined;
}

/** A service or command that is triggered when a resource changes. */
export interface Listener extends PendingRestart {
  readonly service: string;
}

/** The action for a resource that the catalog doesn't declare. Its provider reads and writes accordingly. */
export type UndeclaredAction =
  | { readonly do: 'remove' }
  /** Leave it in place, and report it if it exists. */
  | { readonly do: 'keep'; readonly reason: string }
  /**
   * `there`: the resource existed before the run being undone. `made`: it belonged to this instance alone. `steps`: what
   * the package manager did for it in that run.
   */
  | {
      readonly do: 'restore';
      readonly there: boolean;
      readonly made: boolean;
      readonly steps?: readonly RecordedStep[];
      /** Names the part of the previous state that cannot be restored. */
      readonly unsaved?: string | undefined;
      /** Called in place of the write. If it returns a reason, the resource is kept. Otherwise it is restored. */
      readonly whyKeep?: (host: Host) => Promise<string | undefined>;
    };

/** An observation other than `unknown`. */
export type KnownState = Exclude<Observed<object>, { readonly is: 'unknown' }>;

/** Returns the `KIND:KEY` id that resources use to refer to each other. */
export const idOf = (bound: BoundResource): string => `${bound.resource.kind}:${bound.resource.key}`;

/**
 * Returns the change needed given the observed state, or undefined if the resource is up to date. A `keep` change is
 * only reported.
 */
export function changeOf(bound: BoundResource, found: KnownState): Change | undefined {
  const differences = compare(bound.provider.want(bound.params), found, {
    textProperties: bound.provider.textProperties,
    hide: bound.hide,
    marked: bound.marked,
  });
  if (found.is === 'present' && differences.length === 0) return undefined;
  return changeTo(bound, found.is === 'absent' ? 'create' : 'update', differences);
}

/** Returns what the resource has found wrong with a running service. */
export const findingsOf = ({ provider, instead }: BoundResource, found: Observed<object>): readonly string[] =>
  found.is === 'present' && instead === undefined ? (provider.findings?.(found.state) ?? []) : [];

/** Builds the change to report for a resource. */
export function changeTo(
  bound: BoundResource,
  action: 'create' | 'update',
  differences: readonly Difference[],
): Change {
  const { kind, key, source } = bound.resource;
  const { index, instead, provider } = bound;
  const change = { index, kind, key, source };
  switch (instead?.do) {
    case 'keep':
      return { ...change, action: 'keep', differences: [], reason: instead.reason };
    case 'remove':
      return { ...change, action: 'remove', differences: [] };
    case 'restore':
    case undefined:
      return { ...change, action: instead?.do ?? provider.action ?? action, differences: withinFrame(differences) };
  }
}

/** Maximum JSON size of one change. A whole message must fit in a 256 KiB frame. */
const MAX_CHANGE_CHARACTERS = 160 * 1024;

function withinFrame(differences: readonly Difference[]): Difference[] {
  const kept: Difference[] = [];
  let remaining = MAX_CHANGE_CHARACTERS;
  for (const [i, difference] of differences.entries()) {
    remaining -= JSON.stringify(difference).length;
    if (remaining < 0) {
      const more = differences.length - i;
      return [...kept.slice(0, 199), { how: 'value', property: '…', from: null, to: `${more} more differ` }];
    }
    kept.push(difference);
  }
  return kept;
}
