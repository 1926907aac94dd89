import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { unitPath } from '../host/locations.ts';
import { systemctl } from '../host/own-units.ts';
import { showUnits } from '../host/systemctl.ts';
import { linkedTextAt } from '../host/text-at.ts';
import type { UnitParams } from './resource.ts';

/** The suffix of the directory in which `systemctl enable` links a unit, by setting. */
const LINK_DIRECTORIES: Readonly<Record<string, string>> = {
  WantedBy: 'wants',
  RequiredBy: 'requires',
  UpheldBy: 'upholds',
};
/** Excludes names with specifiers, which only systemd can expand. */
const PLAIN_NAME = /^[\w:.\\@-]+$/;

/** Returns each value in the `[Install]` section as `Setting=value`, sorted. */
function installSettings(text: string): readonly string[] {
  const lines = text
    .replace(/^[ \t]*[#;].*\n?/gm, '')
    .replace(/\\\r?\n/g, ' ')
    .split('\n');
  const settings = new Map<string, readonly string[]>();
  let section = '';
  for (const line of lines.map((raw) => raw.trim())) {
    if (line.startsWith('[')) section = line;
    const [, name, value = ''] = /^(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (section !== '[Install]' || name === undefined) continue;
    // An empty value resets the list.
    settings.set(name, value === '' ? [] : [...(settings.get(name) ?? []), ...value.split(/\s+/)]);
  }
  return [...settings].flatMap(([name, values]) => values.map((value) => `${name}=${value}`)).sort();
}

/** Removes the link that a setting created. Returns true if there was one. Aliases stay, because others may use them. */
async function removeLink(host: Host, id: string, setting: string): Promise<boolean> {
  const [name = '', target = ''] = setting.split('=');
  if (!Object.hasOwn(LINK_DIRECTORIES, name) || !PLAIN_NAME.test(target)) return false;
  const path = unitPath(`${target}.${LINK_DIRECTORIES[name]}/${id}`);
  if ((await host.stat(path))?.type !== 'link') return false;
  await host.removeEntry(path);
  return true;
}

/**
 * Updates the links of an enabled unit after the `[Install]` section of one of its files changed. Call it after the
 * reload. `systemctl reenable` is not used, because it also deletes the links that an operator added.
 *
 * @param before the previous text, or undefined if the file is new
 * @param after the current text, or undefined if the file was removed
 */
export async function updateInstallLinks(
  host: Host,
  { name, dropIn }: UnitParams,
  before: string | undefined,
  after: string | undefined,
): Promise<void> {
  const [previous, current] = [installSettings(before ?? ''), installSettings(after ?? '')];
  if (name.includes('@.') || previous.join() === current.join()) return;
  // Whether a unit is enabled at all is left to `service`.
  if (dropIn === undefined && (before === undefined || current.length === 0)) return;
  const unit = (await showUnits(host, [name], ['LoadState', 'UnitFileState'])).get(name);
  if (unit?.get('LoadState') !== 'loaded' || unit.get('UnitFileState') !== 'enabled') return;
  const id = unit.get('Id') ?? name;
  const enable = (): Promise<unknown> => systemctl(host, `applying the [Install] section of ${name}`, 'enable', id);
  // Add links before removing any, so that a failure cannot leave the unit disabled.
  await enable();
  let hasRemoved = false;
  for (const setting of previous.filter((old) => !current.includes(old)))
    hasRemoved = (await removeLink(host, id, setting)) || hasRemoved;
  // This reloads systemd, and brings back a link that another file of the unit still asks for.
  if (hasRemoved) await enable();
}

/** Warns about the changes to `[Install]` that `updateInstallLinks` does not apply. `before` is undefined for a new file. */
export async function installWarnings(
  host: Host,
  { name, dropIn, content }: UnitParams,
  before: string | undefined,
): Promise<readonly DiagnosticText[]> {
  const isTemplate = name.includes('@.');
  if (!isTemplate && (before ?? dropIn) !== undefined) return [];
  const previous = before ?? (dropIn === undefined ? await linkedTextAt(host, `/usr/lib/systemd/system/${name}`) : '');
  if (previous === undefined || installSettings(previous).join() === installSettings(content).join()) return [];
  const units = await showUnits(host, [name.replace('@.', '@*.')], ['Id', 'UnitFileState']);
  const enabled = new Set(
    [...units.values()].filter((unit) => unit.get('UnitFileState') === 'enabled').map((unit) => unit.get('Id')),
  );
  return enabled.size === 0
    ? []
    : [
        diagnostic(
          'setting_not_in_effect',
          'the new [Install] section does not apply to units that are already enabled',
          `after the apply, run on the host: systemctl reenable ${[...enabled].join(' ')}`,
        ),
      ];
}
