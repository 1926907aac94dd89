import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import type { PlannedWrite } from '../contract/provider.ts';
import { succeeded } from './checked.ts';
import { isRhel } from './family.ts';

/** Files that packages install here are not configuration files, so dpkg replaces them without asking. */
const PACKAGED = /^\/(usr\/(?!local\/)|s?bin\/|lib\/)/;
const VOLATILE = /^\/(run|var\/run|dev\/shm)\//;

async function packageOf(host: Host, path: string): Promise<string | undefined> {
  if (!PACKAGED.test(path) || (await host.stat(path)) === undefined) return undefined;
  if (await isRhel(host)) {
    const completed = await host.query(['rpm', '--query', '--queryformat', '%{NAME}\\n', '--file', path]);
    return succeeded(completed) ? completed.stdout.split('\n')[0] : undefined;
  }
  // With a merged /usr, dpkg may know the file under either name.
  const alias = path.startsWith('/usr/') ? path.slice('/usr'.length) : `/usr${path}`;
  for (const name of [path, alias]) {
    const completed = await host.query(['dpkg-query', '--search', '--', name]);
    if (!succeeded(completed)) continue;
    return completed.stdout.includes('diversion ') ? undefined : completed.stdout.split(': ')[0];
  }
  return undefined;
}

/** Returns a warning if a reboot or a package upgrade would undo a change to a path. Use it as a provider's `affects`. */
export async function durabilityWarnings(
  host: Host,
  { params: { path }, going, back }: PlannedWrite<{ readonly path: string }, unknown>,
): Promise<readonly DiagnosticText[]> {
  if (going || back !== undefined) return [];
  if (VOLATILE.test(path))
    return [diagnostic('change_not_durable', 'this path is in memory, so the change is lost at the next boot')];
  const owner = await packageOf(host, path);
  if (owner === undefined) return [];
  const remedy = (await isRhel(host)) ? 'a path in /etc' : 'dpkg-divert or a path in /etc';
  return [
    diagnostic(
      'change_not_durable',
      `the next upgrade of the package ${owner} undoes this change`,
      `to keep it, use ${remedy}`,
    ),
  ];
}
