import { ResourceError } from '../contract/error.ts';
import type { Entry, Host, Looked } from '../contract/host.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { lastLines, runChecked } from '../host/checked.ts';
import { UNIT_DIR, unitFilePath } from '../host/locations.ts';
import { lookAll, sha256Of } from '../host/look-all.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { folderOf, modeText } from '../host/paths.ts';
import { readEach, readTogether } from '../host/read-each.ts';
import { bytesOf, insteadOf, putFiles } from '../host/regular-file.ts';
import { showUnits, type UnitProperties } from '../host/systemctl.ts';
import { isTemplate } from '../host/unit-name.ts';
import { installWarnings, updateInstallLinks } from './install-links.ts';
import { scheduleWarnings } from './new-schedule.ts';
import type { UnitParams } from './resource.ts';

export interface UnitState {
  readonly content: string;
  readonly owner: string;
  readonly group: string;
  readonly mode: string;
  /** Whether systemd has loaded the current files without errors. */
  readonly loaded: boolean;
}

const ATTRIBUTES = { owner: 'root', group: 'root', mode: 0o644 };
const DIRECTORY_ATTRIBUTES = { owner: 'root', group: 'root', mode: 0o755 };

/** Returns the name to query. systemd cannot report on a template, only on its loaded instances. */
const queryName = (name: string): string => (isTemplate(name) ? name.replace('@.', '@*.') : name);

/** Returns true if systemd failed to load the unit. */
const isBad = (unit: UnitProperties | undefined): boolean =>
  ['bad-setting', 'error'].includes(unit?.get('LoadState') ?? '');

const isCurrent = (unit: UnitProperties | undefined): boolean =>
  unit?.get('NeedDaemonReload') !== 'yes' && !isBad(unit);

/** Returns true if systemd has loaded the current files. For a template, checks all of its instances. */
function isLoaded(units: ReadonlyMap<string, UnitProperties>, name: string): boolean {
  if (!isTemplate(name)) return isCurrent(units.get(name));
  const [before = name, after = ''] = name.split('@.');
  const isInstance = (candidate: string): boolean =>
    candidate.startsWith(`${before}@`) && candidate.endsWith(`.${after}`);
  return [...units].every(([candidate, unit]) => !isInstance(candidate) || isCurrent(unit));
}

/** Reads the unit's content only if its hash differs from that of the desired content. */
async function readOne(host: Host, params: UnitParams, found: Looked, loaded: boolean): Promise<Observed<UnitState>> {
  if (found.is !== 'there') return found;
  const { entry, sha256 } = found;
  if (entry.type !== 'file') return { is: 'unknown', reason: insteadOf('a regular file', unitFilePath(params), entry) };
  const hashMatches = sha256 === sha256Of(new TextEncoder().encode(params.content));
  const content = hashMatches ? params.content : await contentOf(host, params, entry);
  const { owner, group, mode } = entry;
  return { is: 'present', state: { content, owner, group, mode: modeText(mode), loaded } };
}

const contentOf = async (host: Host, params: UnitParams, entry: Entry): Promise<string> =>
  new TextDecoder().decode(await bytesOf(host, unitFilePath(params), entry));

async function read(host: Host, wanted: readonly UnitParams[]): Promise<readonly Observed<UnitState>[]> {
  const found = await lookAll(host, wanted.map(unitFilePath), { digests: true });
  // systemd searches every unit directory for each missing unit. Skip those, except the first, which checks that
  // systemd responds.
  const queried = wanted.filter((_, i) => i === 0 || found[i]?.is === 'there').map(({ name }) => queryName(name));
  const units = await showUnits(host, queried, ['LoadState', 'NeedDaemonReload']);
  return readEach(wanted, (params, i) =>
    readOne(host, params, found[i] ?? { is: 'absent' }, isLoaded(units, params.name)),
  );
}

/** Creates the parent directory of a drop-in if needed. */
async function ensureParent(host: Host, path: string): Promise<void> {
  const parent = folderOf(path);
  const entry = await host.stat(parent);
  if (entry === undefined) return host.makeDirectory(parent, DIRECTORY_ATTRIBUTES);
  if (entry.type !== 'directory') throw new ResourceError('not_a_directory', insteadOf('a directory', parent, entry));
}

/** Removes the drop-in directory if it is empty. */
async function removeDropInDirectory(host: Host, { name, dropIn }: UnitParams): Promise<void> {
  if (dropIn === undefined) return;
  await host.removeEntry(`${UNIT_DIR}/${name}.d`).catch((thrown: unknown) => {
    if (!(thrown instanceof ResourceError && thrown.code === 'not_empty')) throw thrown;
  });
}

const reload = (host: Host, names: string): Promise<unknown> =>
  runChecked(
    host,
    `systemctl daemon-reload failed after ${names} changed`,
    { argv: ['systemctl', 'daemon-reload'], timeoutMs: 120_000 },
    'The files were written. The next apply retries the reload.',
  );

type Before = Awaited<ReturnType<typeof capturePaths>>;

/**
 * Returns true if these are all new units that systemd has already loaded. It loads a unit when first queried, which
 * avoids a reload that would run every generator and read every unit.
 */
async function areLoadedOnDemand(host: Host, wanted: readonly UnitParams[], before: Before): Promise<boolean> {
  const isNew = (params: UnitParams): boolean =>
    params.dropIn === undefined && !isTemplate(params.name) && before[unitFilePath(params)] === null;
  if (!wanted.every(isNew)) return false;
  const names = wanted.map(({ name }) => name);
  const units = await showUnits(host, names, ['LoadState', 'FragmentPath', 'NeedDaemonReload']);
  return wanted.every((params) => {
    const unit = units.get(params.name);
    return unit?.get('LoadState') === 'loaded' && unit.get('FragmentPath') === unitFilePath(params) && isCurrent(unit);
  });
}

/**
 * Throws if systemd rejects a unit, rather than failing when something starts it. Restores the previous files first,
 * because a running service could otherwise not be restarted.
 */
async function rollBackRejected(host: Host, wanted: readonly UnitParams[], before: Before): Promise<void> {
  const names = wanted.filter(({ name }) => !isTemplate(name)).map(({ name }) => name);
  if (names.length === 0) return;
  const units = await showUnits(host, names, ['LoadState', 'LoadError']);
  const rejected = wanted.filter(({ name }) => isBad(units.get(name)));
  const [bad] = rejected;
  if (bad === undefined) return;
  const argv = ['systemd-analyze', 'verify', bad.name];
  // For example: org.freedesktop.systemd1.BadUnitSetting "Unit x.service has a bad unit file setting."
  const reason = units
    .get(bad.name)
    ?.get('LoadError')
    ?.replace(/^\S+ "(.*)"$/, '$1');
  const output = lastLines(await host.query(argv));
  await restoreUnits(host, rejected, before);
  throw new ResourceError('unit_refused', `systemd rejected ${bad.name}: ${reason}`, {
    command: argv,
    lastLines: output,
    concerns: rejected,
    hint: `Fix the content of ${unitFilePath(bad)} in the site. The previous file was restored.`,
  });
}

async function restoreUnits(host: Host, rejected: readonly UnitParams[], before: Before): Promise<void> {
  const paths = rejected.map(unitFilePath);
  await restorePaths(host, Object.fromEntries(paths.map((path) => [path, before[path] ?? null])));
  for (const params of rejected)
    if ((before[unitFilePath(params)] ?? null) === null) await removeDropInDirectory(host, params);
  await reload(host, rejected.map(({ name }) => name).join(', '));
}

/** Applies changed `[Install]` sections. A file for which that fails is restored, so that the next apply tries again. */
async function updateAllLinks(
  host: Host,
  changes: readonly Write<UnitParams, UnitState>[],
  before: Before,
): Promise<void> {
  const failures = new Map<UnitParams, unknown>();
  for (const { params, found } of changes) {
    const previous = found.is === 'present' ? found.state.content : undefined;
    await updateInstallLinks(host, params, previous, params.content).catch((error) => failures.set(params, error));
  }
  if (failures.size === 0) return;
  await restoreUnits(host, [...failures.keys()], before);
  throw failures.values().next().value;
}

async function textOfUnit(host: Host, params: UnitParams): Promise<string | undefined> {
  const entry = await host.stat(unitFilePath(params));
  return entry?.type === 'file' ? contentOf(host, params, entry) : undefined;
}

/** Manages units and drop-ins. Writes all files, then reloads systemd at most once. */
export const unitProvider: Provider<UnitParams, UnitState> = {
  simulates: true,
  textProperties: ['content'],
  want: ({ content }) => ({
    content,
    owner: ATTRIBUTES.owner,
    group: ATTRIBUTES.group,
    mode: modeText(ATTRIBUTES.mode),
    loaded: true,
  }),
  read: (host, wanted) => readTogether(wanted, (all) => read(host, all)),
  together: true,
  canOverlap: () => true,
  async write(host, changes) {
    const encoder = new TextEncoder();
    const wanted = changes.map(({ params }) => params);
    const before = await capturePaths(host, wanted.map(unitFilePath));
    for (const params of wanted) await ensureParent(host, unitFilePath(params));
    await putFiles(
      host,
      wanted.map((params) => ({
        path: unitFilePath(params),
        file: { content: encoder.encode(params.content), ...ATTRIBUTES },
      })),
    );
    if (await areLoadedOnDemand(host, wanted, before)) return;
    await reload(host, wanted.map(({ name }) => name).join(', '));
    try {
      await updateAllLinks(host, changes, before);
    } finally {
      await rollBackRejected(host, wanted, before);
    }
  },
  async remove(host, params) {
    const previous = await textOfUnit(host, params);
    if (previous !== undefined) await host.removeEntry(unitFilePath(params));
    await removeDropInDirectory(host, params);
    await reload(host, params.name);
    await updateInstallLinks(host, params, previous, undefined);
  },
  affects: async (host, { params, state, going, back }) =>
    going || back !== undefined
      ? []
      : [
          ...(await installWarnings(host, params, state?.content)),
          ...(await scheduleWarnings(host, params, state?.content)),
        ],
  footprint: () => ({ createsParents: true }),
  capture: async (host, params) => ({ paths: await capturePaths(host, [unitFilePath(params)]) }),
  async restore(host, params, { paths = {} }) {
    const previous = await textOfUnit(host, params);
    if (paths[unitFilePath(params)] !== null) await ensureParent(host, unitFilePath(params));
    await restorePaths(host, paths);
    if (paths[unitFilePath(params)] === null) await removeDropInDirectory(host, params);
    await reload(host, params.name);
    await updateInstallLinks(host, params, previous, await textOfUnit(host, params));
  },
};
