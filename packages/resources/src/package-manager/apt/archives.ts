import type { Host } from '../../contract/host.ts';
import { succeeded } from '../../host/checked.ts';
import type { PackageSpec } from '../manager.ts';
import { argumentsOf } from './arguments.ts';
import { runWithLock } from './commands.ts';
import { failureOf } from './errors.ts';

const ARCHIVES = '/var/cache/apt/archives';
const DOWNLOAD_TIMEOUT_MS = 3_600_000;

function archiveOf({ name, version }: PackageSpec, files: readonly string[]): string | undefined {
  if (version === undefined) return undefined;
  const [base, architecture = ''] = name.split(':');
  const prefix = `${base}_${version.replaceAll(':', '%3a')}_${architecture}`;
  return files.find((file) => file.startsWith(prefix) && file.endsWith('.deb'));
}

export async function download(host: Host, what: string, install: readonly PackageSpec[]): Promise<void> {
  const files = await host.list(ARCHIVES);
  if (install.every((spec) => archiveOf(spec, files) !== undefined)) return;
  const released = install.map(({ name }) => name);
  const argv = ['apt-get', '--download-only', ...argumentsOf({ install, remove: [], released })];
  const completed = await runWithLock(host, what, { argv, timeoutMs: DOWNLOAD_TIMEOUT_MS });
  if (!succeeded(completed)) throw await failureOf(host, { what, argv, packages: install, completed });
}
