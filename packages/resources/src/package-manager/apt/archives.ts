import type { Host } from '../../contract/host.ts';
import { succeeded } from '../../host/checked.ts';
import { textOf } from '../../host/regular-file.ts';
import type { NewPackage, PackageSpec } from '../manager.ts';
import { argumentsOf } from './arguments.ts';
import { runWithLock } from './commands.ts';
import { failureOf } from './errors.ts';

const ARCHIVES = '/var/cache/apt/archives';
const DOWNLOAD_TIMEOUT_MS = 3_600_000;

/** Commands in maintainer scripts that ignore policy-rc.d. */
const STARTS_DIRECTLY = /(\bsystemctl|\sservice|\/etc\/init\.d\/\S+) ([^;&|\n]* )?((\S*re)?start|reload|--now)\b/;
/** Commands, helpers and triggers that start or reload a service unless policy-rc.d forbids it, or that need a running one. */
const USES_SERVICES = /invoke-rc\.d|[-_]invoke\b|\bdbc_go\b|(dpkg-trigger|^activate).*(reload|restart)/m;
/** A sourced library may do the same, as PostgreSQL's does. */
const SOURCES_LIBRARY = /(^|[;&|]|\bthen)\s*(\.|source)\s+(?!\/usr\/share\/debconf\/)["/$]/m;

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

/** Returns an archive's installation scripts without comments, its triggers and its list of files. */
async function controlTextOf(host: Host, file: string): Promise<string | undefined> {
  const parts = ['preinst', 'postinst', 'triggers', 'conffiles', 'md5sums', 'control'];
  const { stdout } = await host.query(['dpkg-deb', '--info', `${ARCHIVES}/${file}`, ...parts]);
  // dpkg-deb also fails if an optional part is missing. Every archive has the last one.
  const end = [...stdout.matchAll(/^Package: /gm)].at(-1)?.index;
  return end === undefined ? undefined : stdout.slice(0, end).replace(/^\s*#.*/gm, '');
}

const unitsIn = (text: string): string[] => [
  ...(text.match(/(?<=^\w{32} {2}(usr\/)?lib\/systemd\/system\/)[^/\s]+\.(service|socket|timer|path)$/gm) ?? []),
  ...(text.match(/(?<=^\/etc\/init\.d\/)[^/\s]+$/gm) ?? []).map((name) => `${name}.service`),
];

export async function inspectQuietInstall(host: Host, packages: readonly NewPackage[]): Promise<string[] | undefined> {
  const files = await host.list(ARCHIVES);
  // Services such as rsyslog restart when a package adds to their configuration.
  const watched = (await textOf(host, '/var/lib/dpkg/triggers/File'))?.match(/^\/etc\/\S+/gm) ?? [];
  const units = new Set<string>();
  for (const added of packages) {
    const file = archiveOf(added, files);
    const text = file && (await controlTextOf(host, file));
    if (text === undefined) return undefined;
    const [own, scripts] = [unitsIn(text), text.replace(/^\w{32} {2}.*/gm, '')];
    const mayStart =
      own.length > 0 ||
      USES_SERVICES.test(scripts) ||
      SOURCES_LIBRARY.test(scripts) ||
      watched.some((path) => scripts.includes(path));
    if (STARTS_DIRECTLY.test(scripts) || (added.start && mayStart)) return undefined;
    for (const unit of own) units.add(unit);
  }
  return [...units];
}
