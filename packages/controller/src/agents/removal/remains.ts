import { readFileSync } from 'node:fs';
import { type CatalogResource, type RemovalReport, secretsIn } from '@rolecall/protocol';
import { lastActionsOn } from '../../store/changes/last-actions.ts';
import type { AppliedCatalog } from './applied.ts';
import { lastLine, notRemoved, type Removal } from './context.ts';

const EXISTING = readFileSync(new URL('./existing.sh', import.meta.url), 'utf8');
/** Keeps a command within one message. */
const PATHS_PER_COMMAND = 50;

/** Kinds that leave nothing behind under their own key. */
const TRANSIENT_KINDS = /^(absent|assert|command|exclusive|liveSettings|packageUpdates|reboot|service|unmanaged|wait) /;
/** Kinds whose text may run after the apply. */
const RUNNING_KINDS = ['file', 'guardedFile', 'unit', 'timer', 'cron', 'container', 'compose', 'logRotate'];
const AGENT_PATHS =
  /\/opt\/rolecall\/|\/var\/lib\/rolecall\/|\/etc\/rolecall\/(agent\.|ca\.crt)|rolecall-agent\.service/;
/** The launcher of a host program uses the agent's Node only as a fallback. */
const LAUNCHER = '# Starts the Rolecall host program';
const START_BLOCK = /^\/etc\/systemd\/system\/(.+)\.d\/rolecall-prepared-/;

const ALWAYS_STOPS = [
  'applies, rollbacks, drift checks, patches, secret rotations and scheduled runbooks',
  'backups to the controller, drills, `controller restore`, and alerts about failed backups',
];

const nameOf = ({ kind, key }: CatalogResource): string => `${kind} ${key}`;
const sorted = (items: readonly string[]): string[] => [...new Set(items)].sort();
const pathIn = (name: string): string | undefined => /^\S+ (\/.*)$/.exec(name)?.[1];

function usesAgent({ kind, params }: CatalogResource): boolean {
  const text = JSON.stringify(params);
  return RUNNING_KINDS.includes(kind) && AGENT_PATHS.test(text) && !text.includes(LAUNCHER);
}

function credentialsIn(resource: CatalogResource): readonly string[] {
  const { kind, key, params } = resource;
  if (kind === 'certificate') return [`${params.keyPath} (private key)`];
  const secrets = TRANSIENT_KINDS.test(nameOf(resource)) ? [] : sorted(secretsIn(JSON.stringify(params)));
  return secrets.length === 0 ? [] : [`${key.startsWith('/') ? key : nameOf(resource)} (${secrets.join(', ')})`];
}

const scheduleOf = ({ kind, key, params }: CatalogResource): readonly string[] => {
  if (kind === 'timer') return [`${key}.timer (${params.calendar})`];
  return kind === 'cron' || (kind === 'unit' && key.endsWith('.timer')) ? [`${kind} ${key}`] : [];
};

async function existingPaths({ host, exec }: Removal, paths: readonly string[]): Promise<readonly string[]> {
  const found: string[] = [];
  for (let start = 0; start === 0 || start < paths.length; start += PATHS_PER_COMMAND) {
    const batch = paths.slice(start, start + PATHS_PER_COMMAND);
    const { ok, stdout, stderr } = await exec(['sh', '-c', EXISTING, 'existing', ...batch]);
    if (!ok) throw notRemoved(host, `listing its files failed: ${lastLine(stderr)}`, 'fix the cause, then try again');
    found.push(...stdout.split('\n').filter((line) => line !== ''));
  }
  return sorted(found);
}

/** Returns what stops at once when a host loses its agent, and what stays. */
export async function remainsOn(
  removal: Removal,
  catalogs: readonly AppliedCatalog[],
): Promise<Pick<RemovalReport, 'stops' | 'stays'>> {
  const inUse = catalogs.filter(({ resources }) => resources.length > 0);
  const resources = inUse.flatMap((catalog) => catalog.resources);
  const declared = new Set(resources.map(nameOf));
  const former = [...(await lastActionsOn(removal.database, removal.host))].filter(
    ([name]) => !declared.has(name) && !TRANSIENT_KINDS.test(name),
  );
  const paths = await existingPaths(removal, sorted(former.flatMap(([name]) => pathIn(name) ?? [])));
  const stays = {
    'Roles, with their services, packages, files and data': inUse.map(
      ({ site, instance }) => `${instance} (site ${site})`,
    ),
    'Timers, which keep running': resources.flatMap(scheduleOf),
    'Credentials, which stay valid': resources.flatMap(credentialsIn),
    'Other files and directories': paths.filter((path) => !paths.some((parent) => path.startsWith(`${parent}/`))),
    'Kept from earlier applies': former.flatMap(([name, action]) => (pathIn(name) || action === 'remove' ? [] : name)),
  };
  const unblocked = paths.flatMap((path) => START_BLOCK.exec(path)?.[1] ?? []);
  return {
    stops: [
      ...ALWAYS_STOPS,
      ...sorted(
        resources.filter(usesAgent).map((resource) => `${nameOf(resource)}, which refers to the agent's files`),
      ),
      ...unblocked.map((unit) => `the block that keeps ${unit} from starting unconfigured at boot: disable that unit`),
    ],
    stays: Object.entries(stays).flatMap(([title, items]) => (items.length > 0 ? { title, items: sorted(items) } : [])),
  };
}
