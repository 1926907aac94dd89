import { defineSite, z } from '@rolecall/roles';
import { defineServiceSet } from '@rolecall/service-set';
import * as packages from './generated/roles.ts';

const serviceSet = defineServiceSet({ name: 'service-set', settings: z.object({}), services: { api: {} } } as never);

/** A package exports its role under the name of its directory, in camel case. */
function roleIn(folder: string, exported: Readonly<Record<string, unknown>>): typeof serviceSet {
  if (folder === 'service-set') return serviceSet;
  const name = folder.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  if (exported[name] === undefined) throw new Error(`roles/${folder} does not export ${name}`);
  return exported[name] as typeof serviceSet;
}

/**
 * Uses every role under the name of its directory. Only the roles' declarations are read, so no parameters are needed.
 */
export default defineSite({
  name: 'real-roles',
  hosts: { a: {} },
  use: () => {
    for (const [folder, exported] of Object.entries(packages))
      roleIn(folder, exported).on(['a'], {} as never, { as: folder });
  },
});
