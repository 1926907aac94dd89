import { type JsonObject, SecretName, type Selector, type SiteDocument, type Source } from '@rolecall/protocol';
import type { UseBackupsInput } from './backups/input.ts';
import type { ErasedDefinition } from './definition.ts';
import { RoleError } from './error.ts';
import { addressesTo, type Ref, withInterpolation } from './later.ts';
import { placeOf } from './place.ts';
import { type RolloutInput, rolloutOf } from './rollout.ts';
import { Secret } from './secret.ts';

/** Selects hosts by label. */
export interface Labelled {
  readonly labels: Readonly<Record<string, string>>;
}

/** Selects hosts by a query over their facts. */
export interface Fitting {
  readonly query: string;
}

/** A host selector: a list of names, labels, or a query. */
export type Where = readonly string[] | Labelled | Fitting;

/**
 * Selects the site's hosts that match a `controller query` expression.
 *
 * @example
 *   where('os.version = 24.04 and mem.total >= 8GiB')
 */
export const where = (query: string): Fitting => Object.freeze({ query });

/**
 * Selects the hosts that have this label, or all of several labels.
 *
 * @example
 *   label('tier', 'web')
 *   label({ tier: 'web', zone: 'a' })
 */
export function label(name: string, value: string): Labelled;
export function label(labels: Readonly<Record<string, string>>): Labelled;
export function label(names: string | Readonly<Record<string, string>>, value = ''): Labelled {
  return Object.freeze({ labels: typeof names === 'string' ? { [names]: value } : { ...names } });
}

function selectorOf(chosen: Where): Selector {
  if ('labels' in chosen) return { by: 'label', labels: { ...chosen.labels } };
  return 'query' in chosen ? { by: 'facts', query: chosen.query } : { by: 'name', hosts: [...chosen] };
}

export interface KnownRole {
  readonly definition: ErasedDefinition;
  readonly source: Source;
}

export interface KnownUse {
  readonly name: string;
  readonly role: string;
  readonly where: Where;
  readonly params: JsonObject;
  readonly after: readonly string[];
  readonly tags?: readonly string[] | undefined;
  readonly rollout?: RolloutInput | undefined;
  readonly backups?: UseBackupsInput | false | undefined;
  readonly tolerate?: object | undefined;
  readonly plansLate?: boolean | undefined;
  readonly source: Source;
}

export const useDocument = ({
  name,
  role,
  where,
  params,
  after,
  tags,
  rollout,
  tolerate,
  plansLate,
  source,
}: KnownUse) => ({
  use: name,
  role,
  select: selectorOf(where),
  params,
  after,
  ...(tags === undefined ? {} : { tags: [...tags] }),
  ...rolloutOf(rollout, source),
  ...(tolerate && { tolerate }),
  ...(plansLate && { plansLate }),
  source,
});

/** Everything that a site's `use` declares, in order. */
export interface Collected {
  readonly roles: Map<string, KnownRole>;
  readonly uses: Map<string, KnownUse>;
  readonly secrets: Map<string, SiteDocument['secrets'][number]>;
}

/** The host properties available to a site. */
export interface KnownHost {
  readonly name: string;
  /** Address at which other hosts reach it. */
  readonly address: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** A reference to a host's properties. They are known before the run, so using them creates no dependency. */
export type HostRef = Ref<KnownHost> & {
  /** The host's address in one of the site's networks. */
  readonly addressIn: (network: string) => Ref<string>;
};

/** The argument of a site's `use`. */
export interface SiteContext<Parameters = object> {
  readonly secret: typeof secret;
  /** Returns a reference to one of the site's hosts, e.g. `host('db-1').address`. */
  readonly host: (name: string) => HostRef;
  /**
   * Returns a reference to the addresses of the site's hosts that have these labels, sorted by host name.
   * @example
   *   addresses(label('tier', 'web'), 'private')
   */
  readonly addresses: (hosts: Labelled, network?: string) => Ref<readonly string[]>;
  /** The site's parameters, with defaults applied. */
  readonly parameters: Parameters;
}

const addresses: SiteContext['addresses'] = ({ labels }, network) =>
  addressesTo({ labels: { ...labels }, ...(network === undefined ? {} : { network }) });

let collecting: Collected | undefined;

/** Runs a site's `use` and returns what it declared. */
export function collect(
  use: (context: SiteContext, collected: Collected) => void,
  context: Omit<SiteContext, 'secret' | 'addresses'>,
): Collected {
  const collected: Collected = { roles: new Map(), uses: new Map(), secrets: new Map() };
  collecting = collected;
  try {
    withInterpolation(() => use({ secret, addresses, ...context }, collected));
  } finally {
    collecting = undefined;
  }
  return collected;
}

export function register(role: KnownRole, use: KnownUse): void {
  if (collecting === undefined) {
    throw new RoleError('bad_site', "roles can only be used inside a site's `use` function", { at: use.source });
  }
  const { name } = role.definition;
  const sameName = collecting.roles.get(name) ?? role;
  if (sameName.definition !== role.definition) {
    throw new RoleError('bad_site', `two roles are called ${name}`, { at: role.source });
  }
  if (collecting.uses.has(use.name)) {
    throw new RoleError('bad_site', `${use.name} is used twice; name one of them with { as: '…' }`, { at: use.source });
  }
  collecting.roles.set(name, role);
  collecting.uses.set(use.name, use);
}

/** Options for {@link secret}. */
export interface SecretOptions {
  /** Generates a random value of this length, once, if the secret has not been set. */
  readonly generate?: number;
  /** Minimum length, in characters. */
  readonly minLength?: number;
  /**
   * Well-known sample values from documentation or templates. They are rejected in a site whose mode is `production`.
   */
  readonly samples?: readonly string[];
}

const fingerprint = ({
  generate,
  minLength,
  samples,
}: { readonly [K in keyof SecretOptions]: SecretOptions[K] | undefined }): string =>
  JSON.stringify([generate, minLength, samples]);

/**
 * Returns a reference to one of the site's secrets.
 *
 * @example
 *   secret('redis/password', { generate: 32 })
 */
export function secret(name: string, options: SecretOptions = {}): Secret {
  const at = placeOf(secret);
  if (collecting === undefined)
    throw new RoleError('bad_site', "secret() can only be called inside a site's `use` function", { at });
  const parsed = SecretName.safeParse(name);
  if (!parsed.success)
    throw new RoleError('bad_site', `invalid secret name "${name}": expected a name like redis/password`, { at });
  const earlier = collecting.secrets.get(name);
  if (earlier !== undefined && fingerprint(earlier) !== fingerprint(options)) {
    throw new RoleError('bad_site', `secret ${name} is declared twice with different options`, { at });
  }
  const { samples, ...rest } = options;
  const copied = { ...rest, ...(samples === undefined ? {} : { samples: [...samples] }) };
  if (earlier === undefined) collecting.secrets.set(name, { name: parsed.data, ...copied, source: at });
  return new Secret(parsed.data);
}
