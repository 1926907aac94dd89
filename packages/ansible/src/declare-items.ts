import { type Declared, declaredAt, kinds } from '@rolecall/roles/declare';
import { ansibleTask } from './host-task/resource.ts';
import type { Item, KindName } from './items.ts';
import { ansibleModule } from './module-kind/resource.ts';
import { runsOwnProgram } from './registered.ts';

/** The name of each kind's key parameter. */
const KEYS: Readonly<Partial<Record<KindName, string>>> = {
  absent: 'path',
  artifact: 'path',
  authorizedKey: 'user',
  directory: 'path',
  file: 'path',
  link: 'path',
  packageUpdates: 'only',
  selinuxFileContext: 'path',
  selinuxPort: 'port',
  timezone: 'zone',
};

/**
 * Declares the resource for an item.
 * @throws RoleError at the item's source location if its parameters are invalid
 */
export function declareItem({ kind, key, params, guard, at }: Item): Declared {
  const onlyIf = guard.shell === undefined ? {} : { onlyIf: ['sh', '-c', guard.shell] };
  // Ansible runs these programs with write access, and their result may depend on it.
  const writes = guard.shell !== undefined && runsOwnProgram(guard.shell) ? { guardWrites: true } : {};
  const runOn = guard.changed === undefined ? {} : { runOn: guard.changed };
  const name = KEYS[kind] ?? 'name';
  const keyValue = kind === 'authorizedKey' ? key.replace(/\/.*/, '') : key;
  const all = { ...params, [name]: keyValue, ...onlyIf, ...writes, ...runOn };
  if (kind === 'ansible.task') return declaredAt(ansibleTask, all, at);
  return kind === 'ansible.module' ? declaredAt(ansibleModule, all, at) : declaredAt(kinds[kind], all, at);
}
