import { errorEntry } from './codes/lookup.ts';

/**
 * Returns the path on the controller of the page that explains an error code, if there is one.
 * @example manualPathFor('lock_held') // '/manual/how-to/roles/jobs-and-locks#locks'
 */
export function manualPathFor(code: string): string | undefined {
  const page = errorEntry(code)?.manual;
  return page && `/manual/${page}`;
}
