import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { ROOT_ALIAS } from '../../paths.ts';
import { FILES } from '../files.ts';
import { mc } from './mc.ts';
import type { Context, Server } from './model.ts';

/** These refer to servers in MinIO's configuration, which a new cluster or a drill may lack. */
const OPTIONAL = ['notification', 'lifecycle'];

/** Exports the settings of all buckets, and returns the buckets' names. */
export async function exportBuckets(context: Context, server: Server, directory: string): Promise<readonly string[]> {
  const buckets = await server.buckets();
  await mc(context, ['admin', 'cluster', 'bucket', 'export', ROOT_ALIAS], directory);
  // unzip rejects an empty archive.
  if (buckets.length === 0) return buckets;
  const entries = (await context.run(['unzip', '-Z1', `${directory}/${FILES.buckets}`])).stdout.split('\n');
  const exported = new Set(entries.map((entry) => entry.split('/')[0]));
  const missing = buckets.find((bucket) => !exported.has(bucket));
  if (missing !== undefined) throw new ProgramError(`MinIO did not export the settings of the bucket ${missing}`);
  const replicated = entries.flatMap((entry) => /^(.*)\/replication\.xml$/.exec(entry)?.[1] ?? []);
  if (replicated.length > 0)
    context.warn(
      diagnostic(
        'backup_omits_settings',
        `a restore will not bring back the replication rules of ${replicated.join(', ')}`,
      ),
    );
  return buckets;
}

/** Creates the buckets with their settings. mc exits with 0 even if MinIO rejects some. */
export async function importBuckets(context: Context, directory: string): Promise<void> {
  const output = await mc(context, ['admin', 'cluster', 'bucket', 'import', ROOT_ALIAS, FILES.buckets], directory);
  const report: Record<string, Record<string, string | { error?: string }>> = JSON.parse(output) ?? {};
  for (const [bucket, settings] of Object.entries(report)) {
    for (const [name, result] of Object.entries(settings)) {
      const [subject, error] = typeof result === 'string' ? ['settings', result] : [`${name} setting`, result.error];
      if (!error) continue;
      const message = `could not restore the ${subject} of the bucket ${bucket}: ${error}`;
      if (!OPTIONAL.includes(name)) throw new ProgramError(message);
      context.warn(diagnostic('restore_incomplete', message));
    }
  }
}
