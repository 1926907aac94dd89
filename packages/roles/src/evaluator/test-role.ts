import type { Answer, Declared, Json, JsonObject } from '@rolecall/protocol';
import { EvaluatorCall } from '@rolecall/protocol';
import { type DiagnosticParts, parseDiagnostic } from '@rolecall/protocol/diagnostic';
import { RoleError } from '../error.ts';
import { buildSite, defineSite } from '../site.ts';
import type { SiteContext } from '../use.ts';
import { answer } from './answer.ts';

/** A made-up host. */
export interface TestHost {
  /** @default 192.0.2.1 for the first host, 192.0.2.2 for the second, and so on */
  readonly address?: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** The facts that the role reads, in the shape that `controller facts HOST --json` prints. */
  readonly facts?: JsonObject;
  /** The results of the role's `observe` queries on this host, by name. */
  readonly answers?: Readonly<Record<string, Answer>>;
}

/** A role's resources and outputs. `host` defaults to the first one. */
export interface TestedRole {
  resources(host?: string): readonly Declared[];
  /** Returns the parameters of one resource. Throws, and lists the others, if the role doesn't declare it. */
  resource(kind: string, key: string, host?: string): JsonObject;
  outputs(host?: string): Json;
  /** Returns the warnings of `decide` and of `warnings`. */
  warnings(host?: string): readonly DiagnosticParts[];
}

/**
 * Evaluates one use of a role on made-up hosts, as for its first apply. Throws if its parameters are invalid. Pass
 * literal values instead of other roles' outputs.
 *
 * @example
 *   const tested = testRole((hosts) => motd.on(hosts, { text: 'Hello' }));
 *   assert.equal(tested.resource('file', '/etc/motd').content, 'Hello');
 */
export function testRole(
  use: (hosts: readonly string[], context: SiteContext) => unknown,
  hosts: Readonly<Record<string, TestHost>> = { 'host-1': {} },
): TestedRole {
  const peers = Object.entries(hosts).map(([name, { address, labels = {}, facts = {} }], index) => {
    return { name, address: address ?? `192.0.2.${index + 1}`, labels, facts };
  });
  const names = peers.map(({ name }) => name);
  const declared = Object.fromEntries(peers.map(({ name, address, labels }) => [name, { address, labels }]));
  const site = buildSite(defineSite({ name: 'test', hosts: declared, use: (context) => void use(names, context) }));
  const call = (input: object): Json => answer(site, EvaluatorCall.parse(input));
  const [first, second] = site.document.uses;
  const selected = first?.select.by === 'name' ? first.select.hosts.toSorted().join() : undefined;
  if (first === undefined || second !== undefined || selected !== names.toSorted().join())
    throw new RoleError(
      'bad_site',
      'the function passed to testRole must call ROLE.on(hosts) once, with all the hosts',
    );
  const params = call({ call: 'params', use: first.use, params: first.params });
  const cluster = { use: first.use, params, peers, record: null, decided: {} };
  const definition = site.definitions.get(first.role);
  const decided = definition?.decide ? call({ call: 'decide', ...cluster, answers: answersOf(hosts) }) : {};
  const onHost = (part: string, host = names[0]): Json => call({ call: part, ...cluster, decided, host });
  const resources = (host?: string) => onHost('resources', host) as unknown as readonly Declared[];
  return {
    resources,
    resource(kind, key, host) {
      const all = resources(host);
      const found = all.find((resource) => resource.kind === kind && resource.key === key);
      if (found !== undefined) return found.params;
      const others = all.map((resource) => `${resource.kind} ${resource.key}`).join(', ');
      throw new RoleError('bad_resource', `${first.use} declares no ${kind} ${key}; it declares: ${others}`);
    },
    outputs: (host) => onHost('outputs', host),
    warnings: (host) =>
      [(decided as JsonObject).warnings, definition?.warnings && onHost('warnings', host)]
        .flat()
        .flatMap((text) => (typeof text === 'string' ? parseDiagnostic(text) : [])),
  };
}

/** Regroups the answers by query, and then by host. */
function answersOf(hosts: Readonly<Record<string, TestHost>>): Record<string, Record<string, Answer>> {
  const byQuery: Record<string, Record<string, Answer>> = {};
  for (const [host, { answers = {} }] of Object.entries(hosts))
    for (const [query, value] of Object.entries(answers)) byQuery[query] = { ...byQuery[query], [host]: value };
  return byQuery;
}
