import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { LIST_RPMS, parseRpms, type RpmPackage } from '@rolecall/resources/rpm-database';
import { PLAIN_ENVIRONMENT } from '../host/commands/environment.ts';
import { QUERY_BYTES } from '../host/query.ts';
import { at, type FactSource } from './source.ts';

export const RPM_DIRECTORY = '/var/lib/rpm';
/** The database of RHEL 8, and that of later releases. Merely reading it touches the other files in the directory. */
export const RPM_DATABASES = ['Packages', 'rpmdb.sqlite'];

/** The query blocks the agent, but runs only after packages have changed. */
const TIMEOUT_MS = 15_000;

let cached: { readonly stamp: string; readonly packages: readonly RpmPackage[] } | undefined;

/** Returns a string that changes whenever the package database does. */
export function rpmStamp(source: Pick<FactSource, 'root'>): string {
  const stats = [...RPM_DATABASES, 'rpmdb.sqlite-wal'].map((name) =>
    statSync(at(source, `${RPM_DIRECTORY}/${name}`), { throwIfNoEntry: false }),
  );
  return [source.root, ...stats.map((file) => (file?.size ? `${file.mtimeMs} ${file.size}` : ''))].join();
}

/** Lists the installed RPM packages. Throws if rpm fails or skips a damaged entry. */
export function installedRpms(source: Pick<FactSource, 'root'>): readonly RpmPackage[] {
  const stamp = rpmStamp(source);
  if (cached?.stamp === stamp) return cached.packages;
  const { status, error, stdout, stderr } = spawnSync('rpm', [...LIST_RPMS.slice(1), '--root', source.root], {
    env: PLAIN_ENVIRONMENT,
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    killSignal: 'SIGKILL',
    maxBuffer: QUERY_BYTES,
  });
  if (status !== 0 || /^error: /m.test(stderr))
    throw new Error(`rpm failed to list packages: ${error?.message ?? stderr.trim()}`);
  cached = { stamp, packages: parseRpms(stdout).toSorted((a, b) => (a.name < b.name ? -1 : 1)) };
  return cached.packages;
}
