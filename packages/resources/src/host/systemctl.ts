import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { lastLines, succeeded } from './checked.ts';

/** Properties of one unit, as `systemctl show` prints them. */
export type UnitProperties = ReadonlyMap<string, string>;

/**
 * Parses `systemctl show` output: one block of `NAME=value` lines per unit, separated by blank lines. Each unit is
 * indexed under all of its `Names`.
 */
export function parseShow(text: string): ReadonlyMap<string, UnitProperties> {
  const units = new Map<string, UnitProperties>();
  for (const block of text.split(/\n{2,}/)) {
    const lines = block.split('\n').filter((line) => line.includes('='));
    const properties = new Map(
      lines.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
    );
    const names = [properties.get('Id') ?? '', ...(properties.get('Names') ?? '').split(' ')];
    for (const name of names.filter((alias) => alias !== '')) units.set(name, properties);
  }
  return units;
}

/** Queries systemd for several units in one call. Units that do not exist are included, with `LoadState=not-found`. */
export async function showUnits(
  host: Host,
  names: readonly string[],
  properties: readonly string[],
): Promise<ReadonlyMap<string, UnitProperties>> {
  const known = await host.units?.(names, properties);
  if (known !== undefined) return known;
  const propertyList = [...new Set(['Id', 'Names', ...properties])].join(',');
  const argv = ['systemctl', 'show', '--no-pager', `--property=${propertyList}`, '--', ...new Set(names)];
  const completed = await host.query(argv);
  if (succeeded(completed)) return parseShow(completed.stdout);
  throw new ResourceError(
    'systemd_silent',
    `failed to query systemd for ${names.join(', ')}: ${lastLines(completed).at(-1) ?? ''}`,
    {
      command: argv,
      lastLines: lastLines(completed),
      hint: 'Services and units need a host that was booted with systemd.',
    },
  );
}
