import type { Host } from '@rolecall/roles';
import { ansibleFacts } from '../facts.ts';
import type { Dict } from '../jinja/values.ts';
import { INEXACT_FACTS, MISSING_VARIABLES } from '../missing-variables.ts';
import { allUnavailable, Unavailable, withLazyMembers } from '../unavailable.ts';
import type { DirectPlay, Outputs } from './direct-play.ts';

const NOT_GATHERED = allUnavailable(
  INEXACT_FACTS,
  'is only known to the tasks of its own host, after it has gathered facts',
);
const SPECIAL = allUnavailable(MISSING_VARIABLES, 'is not available');

function defaultRoute(output: string, facts: Dict): unknown {
  const [device = '', address, gateway] = ['dev', 'src', 'via'].map(
    (word) => new RegExp(` ${word} (\\S+)`).exec(output)?.[1],
  );
  const { ipv4, macaddress, mtu } = (facts[`ansible_${device.replace(/[-.:]/g, '_')}`] ?? {}) as Dict;
  const subnet = (ipv4 as Dict | undefined)?.address === address ? (ipv4 as Dict) : {};
  return withLazyMembers({
    ...allUnavailable(
      ['alias', 'broadcast', 'netmask', 'network', 'prefix', 'type'],
      'of `default_ipv4` is only known on its host',
    ),
    ...subnet,
    ...(gateway && { gateway }),
    address,
    interface: device,
    macaddress,
    mtu,
  });
}

/** Provides the facts and special variables of a `DirectPlay`. */
export class ExactVariables {
  readonly #play: DirectPlay;
  readonly #outputs: Outputs | undefined;

  /** @param outputs undefined in a trial, which makes do with the agent's facts */
  constructor(play: DirectPlay, outputs: Outputs | undefined) {
    this.#play = play;
    this.#outputs = outputs;
  }

  get special(): Dict {
    return { ...SPECIAL, ...this.#play.variables };
  }

  get hasHostvars(): boolean {
    return this.#play.hostvars !== undefined;
  }

  /** Returns a host's facts as variables. `more` is added to `ansible_facts`. */
  factsOf(host: Host, more: Dict = {}): Dict {
    const { ansible_facts: _, ...approximate } = ansibleFacts(host);
    const facts = { ...approximate, ...NOT_GATHERED, ...this.#readFacts(host.name, approximate) };
    const short = Object.entries(facts).map(([name, value]) => [name.replace(/^ansible_(?!local$)/, ''), value]);
    return { ...facts, ansible_facts: withLazyMembers({ ...more, ...Object.fromEntries(short) }) };
  }

  #readFacts(host: string, approximate: Dict): Dict {
    if (this.#outputs === undefined)
      return Object.fromEntries(this.#play.readFacts.map((name) => [name, approximate[name]]));
    const {
      ansible_fqdn: fqdn,
      ansible_default_ipv4: route,
      ansible_distribution_version: version,
    } = this.#outputs[host] ?? {};
    const hasMinorVersion = approximate.ansible_distribution === 'Debian';
    return {
      ...(fqdn && { ansible_fqdn: fqdn }),
      ...(route && { ansible_default_ipv4: defaultRoute(route, approximate) }),
      ...(hasMinorVersion && {
        ansible_distribution_version:
          version ?? new Unavailable(`\`ansible_distribution_version\` was not read from ${host}`),
      }),
    };
  }

  /**
   * Returns what `hostvars` has for a host, beyond its inventory variables.
   * @param peer undefined if the plan has no facts for the host
   */
  sharedBy(name: string, peer: Host | undefined, reader: Host): Dict {
    const { assigned = [], withoutFacts = [], files = {} } = this.#play.hostvars ?? {};
    const results = Object.entries(files)
      .filter(([, { hosts }]) => hosts.includes(name))
      .map(([variable, { path }]) => {
        const content = this.#outputs === undefined ? '' : this.#outputs[name]?.[variable];
        const missing = new Unavailable(
          `other hosts need ${path} of ${name}, which must exist before the play, and be world-readable or a *.pub file`,
        );
        return [
          variable,
          content === undefined
            ? missing
            : { changed: false, content, encoding: 'base64', failed: false, source: path },
        ];
      });
    const ofTasks = allUnavailable(
      assigned,
      'is set by a task, so `hostvars` does not have it. A task with `run_once` gives its result to all hosts of its play',
    );
    const facts = () =>
      peer
        ? this.factsOf(peer, ofTasks)
        : allUnavailable(Object.keys(this.factsOf(reader)), `of ${name} is not known in this play`);
    return {
      ...(withoutFacts.includes(name) ? { ansible_facts: withLazyMembers(ofTasks) } : facts()),
      ...ofTasks,
      ...Object.fromEntries(results),
    };
  }
}
