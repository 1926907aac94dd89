import type { placeOf } from '@rolecall/roles/declare';
import type { Guard } from './registered.ts';

export type Place = ReturnType<typeof placeOf>;

/** The resource kinds that tasks can be converted to. */
export type KindName =
  | 'absent'
  | 'alternatives'
  | 'ansible.module'
  | 'ansible.task'
  | 'aptRepository'
  | 'artifact'
  | 'authorizedKey'
  | 'command'
  | 'directory'
  | 'file'
  | 'group'
  | 'hostname'
  | 'kernelModule'
  | 'link'
  | 'locale'
  | 'package'
  | 'packageUpdates'
  | 'reboot'
  | 'selinuxBoolean'
  | 'selinuxFileContext'
  | 'selinuxPort'
  | 'service'
  | 'sysctl'
  | 'timezone'
  | 'user'
  | 'wait';

/** A resource requested by a task, before duplicates are merged. */
export interface Item {
  readonly kind: KindName;
  readonly key: string;
  readonly params: Readonly<Record<string, unknown>>;
  readonly guard: Guard;
  readonly at: Place;
  /** Handlers to run when it changes. */
  readonly notify: readonly string[];
  /** True if a change to it does not count as a change by its task. */
  readonly isSilent?: true;
  /** The part of the play that it belongs to, if the play has delegations. See `Parts`. */
  readonly part?: number | undefined;
  /** The inventory name of the host that it is delegated to. */
  readonly delegate?: string | undefined;
}

/** Returns the `KIND:KEY` ID by which resources refer to each other. */
export const idOf = ({ kind, key }: Pick<Item, 'kind' | 'key'>): string => `${kind}:${key}`;

/** Returns true if the item is identified only by its task name. */
export const isNamed = ({ kind }: Item): boolean =>
  ['command', 'wait', 'ansible.module', 'ansible.task'].includes(kind);
