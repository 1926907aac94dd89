import { AsyncLocalStorage } from 'node:async_hooks';
import type { OsFamily } from '@rolecall/protocol/os-family';

/** Nearly every pass of the converter skips the tasks for other systems, so this is not passed as a parameter. */
const storage = new AsyncLocalStorage<readonly OsFamily[]>();

/** Runs an import for hosts of these families. Other imports are for Debian and Ubuntu. */
export const forFamilies = <Result>(families: readonly OsFamily[], convert: () => Result): Result =>
  storage.run(families, convert);

export const targetFamilies = (): readonly OsFamily[] => storage.getStore() ?? ['debian'];

/** Returns the `families` property for a generated role or play, or undefined if the default applies. */
export const familiesProperty = (): string | undefined =>
  targetFamilies().includes('rhel')
    ? `families: [${targetFamilies()
        .map((family) => `'${family}'`)
        .join(', ')}],`
    : undefined;
