import type { Change, PlannedChange } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { disturbanceOf } from '../../plan/index.ts';
import { summariseHosts } from './host-summary.ts';

/** A planned change on one host. */
export interface OnHost {
  readonly host: string;
  readonly use: string;
  readonly change: Change;
  readonly installed?: true | undefined;
}

interface Group {
  readonly use: string;
  /** The serialised change, as reported by the first host. */
  readonly text: string;
  /** The same text with the host's name masked, since it may appear in paths and contents. */
  readonly nameless: string;
  readonly change: Change;
  readonly installed: true | undefined;
  readonly hosts: string[];
  /** Whether every host reported exactly the same text. */
  isPlain: boolean;
}

/**
 * Groups changes that are identical across hosts except for the host's name. Works incrementally, so the input need not
 * be kept.
 */
export class FoldedChanges {
  readonly #groups = new Map<string, Group>();
  /** Groups by exact text, without masking. */
  readonly #byExactText = new Map<string, Group>();

  add({ host, use, change, installed }: OnHost): void {
    const { index: _, ...rest } = change;
    const text = canonical([use, rest]);
    const nameless = withoutName(text, host);
    const group = this.#byExactText.get(text) ?? this.#groups.get(nameless);
    if (group === undefined) {
      const first: Group = { use, text, nameless, change, installed, hosts: [host], isPlain: true };
      this.#groups.set(nameless, first);
      this.#byExactText.set(text, first);
      return;
    }
    group.hosts.push(host);
    if (group.text !== text) group.isPlain = false;
  }

  get size(): number {
    return this.#groups.size;
  }

  /** Returns the groups in the order in which they were first seen. */
  all(): readonly PlannedChange[] {
    return [...this.#groups.values()].map(({ use, change, installed, nameless, hosts, isPlain }) => {
      const shown = isPlain ? change : { ...(JSON.parse(nameless) as [string, Change])[1], index: change.index };
      const disturbs = disturbanceOf(change);
      return {
        use,
        change: shown,
        hosts: summariseHosts(hosts),
        ...(disturbs && { disturbs }),
        ...(installed && { installed }),
      };
    });
  }
}

/** Host names contain only letters, digits and `-`, so they need no escaping in a regular expression or in JSON. */
const withoutName = (text: string, host: string): string =>
  text.includes(host) ? text.replace(new RegExp(`(?<![a-z0-9-])${host}(?![a-z0-9-])`, 'g'), '<host>') : text;
