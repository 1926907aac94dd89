import { nearestFirst, resourceId } from '@rolecall/protocol';
import { isHostProgram } from '@rolecall/protocol/host-programs';
import { actsOn } from '../acts-on.ts';
import type { Declared } from '../declared.ts';
import { RoleError } from '../error.ts';
import type { BuiltSite } from '../site.ts';
import { definitionOf } from './context.ts';

/** Maximum number of resources to suggest for a misspelt name. */
const MAX_SUGGESTIONS = 20;
/** Longer names are truncated to keep the message readable. */
const MAX_NAME_LENGTH = 120;

type Instance = { readonly use: string; readonly host: string };
type Named = Pick<Declared, 'kind' | 'key' | 'params' | 'source'>;

const idOf = ({ kind, key }: Pick<Declared, 'kind' | 'key'>): string => resourceId(kind, key);
const truncate = (id: string): string => (id.length > MAX_NAME_LENGTH ? `${id.slice(0, MAX_NAME_LENGTH - 1)}…` : id);

/**
 * Validates `change.togetherOn`. A misspelt name would silently never trigger a joint restart.
 * @throws RoleError `bad_role` for the first name that is not a resource of the member
 */
export function validateTogetherOn(
  { document }: Pick<BuiltSite, 'document'>,
  instance: Instance,
  resources: readonly Named[],
): void {
  const of = document.uses.find((known) => known.use === instance.use)?.role;
  const role = document.roles.find(({ name }) => name === of);
  for (const reference of role?.cluster.togetherOn ?? []) {
    assertDeclared(reference, resources, { by: `the role ${of}`, as: 'togetherOn', instance, at: role?.source });
  }
}

/**
 * Validates triggers such as `restartOn`. A name outside the list would silently never fire. A resource that is listed
 * later would fire only on the next apply, and no plan would show it.
 * @throws RoleError `bad_role` for the first name that is not an earlier resource of the same list
 */
export function validateTriggers(site: BuiltSite, instance: Instance, resources: readonly Named[]): void {
  const customKinds = definitionOf(site, instance.use).kinds;
  const before = new Set<string>();
  for (const resource of resources) {
    const id = idOf(resource);
    for (const { name, as } of actsOn(resource, customKinds)) {
      if (before.has(name)) continue;
      const naming: NameReference = { by: truncate(id), as, instance, at: resource.source };
      assertDeclared(name, resources, naming);
      throwListedLater(name, naming);
    }
    before.add(id);
  }
}

/**
 * Staging would install a host program's new version, so that the apply finds no change and never fires the trigger.
 * @throws RoleError `bad_role`
 */
export function refuseStagedTriggers(
  site: BuiltSite,
  instance: Instance,
  resources: readonly Named[],
  staged: () => readonly Named[],
): void {
  const { kinds, stage } = definitionOf(site, instance.use);
  if (stage === undefined) return;
  const programs = new Set(resources.filter(isHostProgram).map(idOf));
  for (const resource of resources) {
    for (const { name, as } of actsOn(resource, kinds)) {
      if (!programs.has(name) || !staged().map(idOf).includes(name)) continue;
      const message = `${idOf(resource)} would miss changes of ${name} in \`${as}\`, because \`stage\` applies them first. Use a separate program in \`stage\``;
      throw new RoleError('bad_role', message, { at: resource.source });
    }
  }
}

interface NameReference {
  /** The referrer. `as` is the property that contains the reference. */
  readonly by: string;
  readonly as: string;
  readonly instance: Instance;
  readonly at: Declared['source'] | undefined;
}

function assertDeclared(reference: string, resources: readonly Named[], { by, as, instance, at }: NameReference): void {
  const known = resources.map(idOf);
  if (known.includes(reference)) return;
  const of = `${instance.use}@${instance.host}`;
  const available = known.length === 0 ? 'none' : suggestions(known, reference);
  throw new RoleError(
    'bad_role',
    `${by} refers to ${truncate(reference)} in \`${as}\`, but ${of} has no such resource. Available: ${available}`,
    { at },
  );
}

function throwListedLater(reference: string, { by, as, instance, at }: NameReference): never {
  throw new RoleError(
    'bad_role',
    `${by} of ${instance.use}@${instance.host} refers to ${truncate(reference)} in \`${as}\`, which is listed after it. ` +
      'Move that resource earlier, or its changes will not be noticed until the next apply',
    { at },
  );
}

function suggestions(known: readonly string[], unknown: string): string {
  const kind = unknown.slice(0, unknown.indexOf(':') + 1);
  const sorted = nearestFirst(known, unknown).toSorted(
    (a, b) => Number(b.startsWith(kind)) - Number(a.startsWith(kind)),
  );
  const more = sorted.length > MAX_SUGGESTIONS ? ` and ${sorted.length - MAX_SUGGESTIONS} more` : '';
  return `${sorted.slice(0, MAX_SUGGESTIONS).map(truncate).join(', ')}${more}`;
}
