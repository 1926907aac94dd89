import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { unitPath } from '../host/locations.ts';
import { textOf } from '../host/regular-file.ts';
import { deviceOf, sourceInUnit, unescapeOctal } from '../mount/mounted.ts';
import type { SwapParams } from './resource.ts';

const isMasked = async (host: Host, unit: string): Promise<boolean> =>
  (await host.stat(unitPath(unit)))?.target === '/dev/null';

/** Returns the sources of the swaps that /etc/fstab turns on at boot. */
const swapsInFstab = (fstab: string): readonly string[] =>
  fstab.split('\n').flatMap((line) => {
    const [source = '', , type, options = ''] = line.trim().split(/\s+/);
    const isOn = type === 'swap' && !source.startsWith('#') && !options.split(',').includes('noauto');
    return isOn ? [unescapeOctal(source)] : [];
  });

/** Describes other configuration that would undo this declaration at the next boot. */
export async function bootWarnings(host: Host, { path, on }: SwapParams): Promise<readonly DiagnosticText[]> {
  if (path === 'all') return [];
  if (on) {
    if (!(await isMasked(host, 'swap.target'))) return [];
    return [
      diagnostic(
        'change_not_durable',
        `${path} will be off after a reboot, because swap.target is masked`,
        "unmask it. With the base role, set swap: 'keep'",
      ),
    ];
  }
  const warnings: DiagnosticText[] = [];
  for (const source of swapsInFstab((await textOf(host, '/etc/fstab')) ?? '')) {
    // Each name of a device has its own unit, and only the declared one is masked.
    if (sourceInUnit(source) !== path && (await deviceOf(host, source)) === (await deviceOf(host, path)))
      warnings.push(
        diagnostic(
          'change_not_durable',
          `/etc/fstab turns ${path} on again at boot`,
          `declare it as ${sourceInUnit(source)} instead`,
        ),
      );
  }
  return warnings;
}
