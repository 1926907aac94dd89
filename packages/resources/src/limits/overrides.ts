import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { LIMITS_DIRECTORY } from '../host/locations.ts';
import { textOf } from '../host/regular-file.ts';
import type { LimitsParams } from './resource.ts';

/** Returns the declared limits that a file sets to another value for the same domain. */
function overriddenIn(text: string, params: LimitsParams): readonly string[] {
  return text.split('\n').flatMap((line) => {
    const [domain, type, item = '', value] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (domain !== params.domain) return [];
    return (['soft', 'hard'] as const).flatMap((which) => {
      const declared: unknown = Reflect.get(params[which] ?? {}, item);
      const differs = (type === which || type === '-') && declared !== undefined && String(declared) !== value;
      return differs ? [`${which} ${item} with ${value}`] : [];
    });
  });
}

/** Returns a warning for each file that pam_limits reads after `ownName` and that overrides a declared limit. */
export async function findOverrides(
  host: Host,
  params: LimitsParams,
  ownName: string,
): Promise<readonly DiagnosticText[]> {
  const later = (await host.list(LIMITS_DIRECTORY)).filter((name) => name > ownName && name.endsWith('.conf'));
  const warnings: DiagnosticText[] = [];
  for (const path of later.map((name) => `${LIMITS_DIRECTORY}/${name}`)) {
    const overridden = overriddenIn((await textOf(host, path)) ?? '', params);
    if (overridden.length > 0)
      warnings.push(
        diagnostic('setting_not_in_effect', `${path} overrides ${overridden.join(', ')}`, 'remove those lines there'),
      );
  }
  return warnings;
}
