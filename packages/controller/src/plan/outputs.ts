import {
  AddressesReference,
  type HostName,
  HostReference,
  type Json,
  type JsonObject,
  type Member,
  type SiteDocument,
  TextWithValues,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { instanceId } from '@rolecall/protocol/id-parts';
import { areWithheld, WITHHELD, WITHHELD_ADDRESS, withheldMessage } from '@rolecall/protocol/withheld';
import { appliedOutput } from '../store/applied/applied.ts';
import type { Database } from '../store/core/database.ts';
import type { Evaluator } from './evaluator/evaluator.ts';
import { asReference, type Reference } from './graph/references.ts';
import { selectHosts } from './graph/select-hosts.ts';
import { jobOutputsOf } from './jobs/jobs.ts';
import type { PreparedUse, UseContext } from './prepared.ts';

/** Evaluates the outputs of one instance. */
export const outputOn = (evaluator: Evaluator, context: UseContext, host: HostName): Promise<Json> =>
  evaluator.ask({ call: 'outputs', ...context, host });

/** Returns the last applied outputs of an offline host. Undefined if the host is connected or has no stored outputs. */
export type LastGiven = (use: string, host: HostName) => Promise<Json | undefined>;

/** An offline host keeps the outputs of its last apply, regardless of what has changed since. */
export const lastGiven =
  (database: Database, site: string, isAway: (host: HostName) => boolean): LastGiven =>
  async (use, host) =>
    isAway(host) ? await appliedOutput(database, site, instanceId(use, host)) : undefined;

/** Thrown for a reference whose value is not known yet. `after` names the use or job that it depends on. */
export class NotKnownYet extends Error {
  constructor(after: string) {
    super(`known after ${after}`);
  }
}

/** The data needed to resolve references. */
interface ResolveContext {
  readonly site: SiteDocument;
  readonly uses: ReadonlyMap<string, PreparedUse>;
  readonly given: LastGiven;
  /** Returns a host of the site as roles see it, or undefined if it has never connected. */
  memberOf(host: HostName): Promise<Member | undefined>;
  labelsOf(host: HostName): Readonly<Record<string, string>>;
}

/**
 * Resolves all references in a use's parameters.
 * @throws NotKnownYet
 */
export async function fillOutputs(
  database: Database,
  evaluator: Evaluator,
  { site, uses, given, memberOf, labelsOf }: ResolveContext,
  params: JsonObject,
): Promise<JsonObject> {
  return (await fill(params)) as JsonObject;

  async function fill(value: Json): Promise<Json> {
    const reference = asReference(value);
    if (reference?.scope === 'job') return jobValue(database, site, uses.get(reference.use), reference);
    if (reference !== undefined) return resolveOutput(evaluator, { use: uses.get(reference.use), given }, reference);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return Promise.all(value.map((inner) => fill(inner as Json)));
    if (Object.hasOwn(value, '$host')) {
      const { success, data } = HostReference.safeParse(value);
      if (success) return hostValue(evaluator, { site, memberOf }, data.$host);
    }
    if (Object.hasOwn(value, '$addresses')) {
      const { success, data } = AddressesReference.safeParse(value);
      if (success) return addressesOf(evaluator, { site, memberOf, labelsOf }, data.$addresses);
    }
    if (Object.hasOwn(value, '$text')) {
      const { success, data } = TextWithValues.safeParse(value);
      if (success) return joinText(await Promise.all(data.$text.map(fill)));
    }
    const entries = Object.entries(value).map(async ([key, inner]) => [key, await fill(inner as Json)] as const);
    return Object.fromEntries(await Promise.all(entries));
  }
}

async function resolveOutput(
  evaluator: Evaluator,
  { use, given }: { readonly use: PreparedUse | undefined; readonly given: LastGiven },
  reference: Reference,
): Promise<Json> {
  if (use?.why?.code === WITHHELD) throw new ControllerError(WITHHELD, use.why.message);
  if (use?.context == null) throw new NotKnownYet(reference.use);
  const { context, role } = use;
  if (reference.scope === 'host' && context.peers.length !== 1) {
    const { length } = context.peers;
    throw new ControllerError(
      'many_hosts',
      `${reference.use} runs on ${length} hosts, so \`outputs\` has one value per host`,
    );
  }
  const whole: Json =
    reference.scope === 'cluster'
      ? await evaluator.ask({ call: 'clusterOutputs', ...context })
      : role.has.includes('outputs')
        ? await Promise.all(
            context.peers.map(
              async ({ name }) => (await given(reference.use, name)) ?? outputOn(evaluator, context, name),
            ),
          )
        : context.peers.map(() => null);
  const path = reference.scope === 'host' ? ['0', ...reference.path] : reference.path;
  return path.reduce<Json>(propertyOf, whole);
}

/** Returns the output of a job's last success, provided that it ran with the current key. */
async function jobValue(
  database: Database,
  site: SiteDocument,
  use: PreparedUse | undefined,
  { path, ...from }: Reference,
): Promise<Json> {
  const [job = '', ...rest] = path;
  const given = use?.context == null ? {} : await jobOutputsOf(database, site, use);
  const value = given[job];
  if (value === undefined) throw new NotKnownYet(`${from.use}.${job}`);
  return rest.reduce<Json>(propertyOf, value);
}

async function hostValue(
  evaluator: Evaluator,
  { site, memberOf }: Pick<ResolveContext, 'site' | 'memberOf'>,
  { name, path }: HostReference['$host'],
): Promise<Json> {
  const declared = site.hosts[name];
  const member = await memberOf(name);
  const [key, network] = path;
  const isWithheld = key === 'addressIn' ? areWithheld(member?.facts) : member?.address === WITHHELD_ADDRESS;
  if (isWithheld && key !== 'name') {
    throw new ControllerError(WITHHELD, withheldMessage(name, key === 'labels' ? key : 'address'));
  }
  if (key === 'addressIn' && network !== undefined && member !== undefined)
    return evaluator.ask({ call: 'addressIn', member, network });
  const { address = declared?.address, labels = declared?.labels ?? {} } = member ?? {};
  if (key === 'addressIn' || (address === undefined && key !== 'name'))
    throw new NotKnownYet(`${name} reports its facts`);
  return path.reduce<Json>(propertyOf, { name, address: address ?? null, labels });
}

/** An empty list could lock every client out, so a label that matches no host is an error. */
function addressesOf(
  evaluator: Evaluator,
  context: Pick<ResolveContext, 'site' | 'memberOf' | 'labelsOf'>,
  { labels, network }: AddressesReference['$addresses'],
): Promise<Json> {
  const hosts = selectHosts({ by: 'label', labels }, context);
  if (hosts.length === 0) {
    const wanted = Object.entries(labels).map(([name, value]) => `${name}=${value}`);
    throw new ControllerError(
      'nothing_selected',
      `addresses(): no host of the site is labelled ${wanted.join(' and ')}`,
    );
  }
  const path = network === undefined ? ['address'] : ['addressIn', network];
  return Promise.all(hosts.map((name) => hostValue(evaluator, context, { name, path })));
}

/** Concatenates the parts of an interpolated string. Throws if any part is not a scalar. */
function joinText(parts: readonly Json[]): string {
  const invalid = parts.find((part) => part === null || typeof part === 'object');
  if (invalid === undefined) return parts.join('');
  const what = invalid === null ? 'nothing' : JSON.stringify(invalid).slice(0, 100);
  throw new ControllerError('no_text', `cannot interpolate this output into a string: ${what}`);
}

const propertyOf = (value: Json, word: string): Json =>
  typeof value === 'object' && value !== null ? ((value as { readonly [key: string]: Json })[word] ?? null) : null;
