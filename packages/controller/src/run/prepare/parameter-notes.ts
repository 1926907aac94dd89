import type { Input, RunEventOf } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { desiredOf, findVersion } from '../../store/versions/site-versions.ts';
import type { Limits } from './within.ts';

/** Warns about parameters that the site's current version sets and a plan omits. Not every operator may see their values. */
export async function omittedParameterNotes(
  database: Database,
  { intent, bundle, parameters = {} }: Input<'runs.start'>,
  site: string,
  { returnsTo }: Limits,
): Promise<readonly RunEventOf<'noted'>[]> {
  if (intent.is !== 'converge' || returnsTo !== undefined) return [];
  const { version } = await desiredOf(database, site);
  const current = await findVersion(database, site, version);
  const applied = current && (await createdOf(database, current.run));
  // A bundle contains its parameters, even if the request does not repeat them.
  if (applied === undefined || applied.bundle === bundle) return [];
  const omitted = Object.keys(applied.parameters ?? {}).filter((name) => !Object.hasOwn(parameters, name));
  if (omitted.length === 0) return [];
  const note =
    `warning: this plan omits parameters that version ${version} set, so their defaults apply: ${omitted.join(', ')}. ` +
    `To see the values and pass them again, run: controller runs show ${applied.run}`;
  return [{ event: 'noted', about: site, note }];
}
