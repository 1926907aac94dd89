import type { Fault, HostName, UseName } from '@rolecall/protocol';
import { titleOf } from '@rolecall/protocol/id-parts';
import type { InstanceState } from '../state/instance-state.ts';
import { isToleratedFailure } from '../state/instance-status.ts';

/** Tracks the hosts that have failed in a use with `tolerate`. They run nothing more, and the others carry on. */
export class Dropouts {
  readonly #byHost = new Map<HostName, InstanceState>();
  readonly #counts = new Map<UseName, number>();
  /** The failure that took its group over the limit. */
  #excess: InstanceState | undefined;

  put(node: InstanceState): void {
    if (node.mayFail === undefined || !isToleratedFailure(node) || this.#byHost.has(node.host)) return;
    const { group, max } = node.mayFail;
    const count = (this.#counts.get(group) ?? 0) + 1;
    this.#byHost.set(node.host, node);
    this.#counts.set(group, count);
    if (count > max) this.#excess ??= node;
  }

  /** Returns the reason to skip a waiting instance, if there is one. */
  reasonToSkip({ host, use, gone, mayFail }: InstanceState): Fault | undefined {
    const [own, last] = [this.#byHost.get(host), this.#excess];
    if (gone) return undefined;
    if (last?.mayFail !== undefined && last.use !== use) {
      const limit = last.mayFail.max === 0 ? 'no host may fail there' : `at most ${last.mayFail.max} may fail there`;
      return { code: 'too_many_failed', message: `${titleOf(last.instance)} has status ${last.outcome}, and ${limit}` };
    }
    if (own === undefined) return undefined;
    const message = `${titleOf(own.instance)} has status ${own.outcome}`;
    if (mayFail !== undefined) return { code: 'host_failed', message };
    return { code: 'too_many_failed', message: `${message}, and the other hosts cannot continue without ${host}` };
  }
}
