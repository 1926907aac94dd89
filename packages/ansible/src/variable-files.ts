import { RoleError } from '@rolecall/roles';
import type { Place } from './items.ts';
import type { Dict } from './jinja/values.ts';
import type { RoleAssets } from './role-assets.ts';

/** Returns the key of a file in a role's `variables`. */
export const variableFileName = (file: string): string => file.replace(/^.*vars\/|^.*\/(?=defaults\/)/, '');

/** Returns the variables that `include_vars` loads from a file. */
export function variablesFrom(file: string, role: Pick<RoleAssets, 'name' | 'project' | 'variables'>, at: Place): Dict {
  const [name, { project, variables }] = [variableFileName(file), role];
  const values = project?.variables(file) ?? variables[name] ?? variables[`${name}.yml`];
  if (values !== undefined) return values;
  const all = Object.keys(variables).join(', ') || 'none';
  throw new RoleError('bad_params', `${role.name} has no file vars/${name} (available: ${all})`, { at });
}
