import type { RunEventOf } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { desiredOf, findVersion } from '../../store/versions/site-versions.ts';

/** Returns the first event of the apply that created a site's desired version. */
export async function currentVersionOf(
  database: Database,
  site: string,
): Promise<(RunEventOf<'created'> & { readonly version: number }) | undefined> {
  const current = await findVersion(database, site, (await desiredOf(database, site)).version);
  const created = current && (await createdOf(database, current.run));
  return current && created && { ...created, version: current.version };
}
