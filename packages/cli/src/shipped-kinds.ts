import { ansibleKinds } from '@rolecall/ansible/kinds';
import type { packHashOf } from '@rolecall/compiler/pack-hash';

type Kind = Parameters<typeof packHashOf>[0];

/**
 * The bundled roles that define kinds, and the names of those exports. The list is fixed, because any package can give
 * itself a name in our scope.
 */
const KINDS_OF_ROLES: Readonly<Record<string, readonly string[]>> = {
  '@rolecall/debconf': ['answer'],
  '@rolecall/kubernetes-objects': ['object', 'release'],
};

/** Imports from this installation, never from a site's own node_modules. */
async function kindsOfRole([name, exported]: readonly [string, readonly string[]]): Promise<readonly Kind[]> {
  try {
    const module = (await import(name)) as Readonly<Record<string, Kind>>;
    return exported.flatMap((key) => module[key] ?? []);
  } catch (error) {
    // Users who install individual packages may omit roles.
    if ((error as NodeJS.ErrnoException).code === 'ERR_MODULE_NOT_FOUND') return [];
    throw error;
  }
}

/** Returns the custom kinds that ship with this installation. */
export const shippedKinds = async (): Promise<readonly Kind[]> => [
  ...ansibleKinds,
  ...(await Promise.all(Object.entries(KINDS_OF_ROLES).map(kindsOfRole))).flat(),
];
