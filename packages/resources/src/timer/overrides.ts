import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { reasonOf } from '../host/read-each.ts';
import type { UnitProperties } from '../host/systemctl.ts';
import { linkedTextAt } from '../host/text-at.ts';

/** Settings that decide whether, when and as whom a job runs, even if its own units don't have them. */
const DECISIVE = /^(On\w+Sec|Unit|User|ExecCondition|Condition\w+|Assert\w+)$/;
/** Settings of its own units that a drop-in can change or extend without harm. */
const HARMLESS = new Set(['Description', 'WantedBy', 'ExecStartPre', 'EnvironmentFile']);

const keysIn = (text: string): readonly string[] => [
  ...new Set([...text.matchAll(/^[ \t]*(\w+)[ \t]*=/gm)].map(([, key = '']) => key)),
];

/**
 * Returns a warning for each drop-in that overrides the unit written as `text`. Others are normal: some hosts have
 * drop-ins for all services.
 */
export async function findOverrides(
  host: Host,
  unit: UnitProperties | undefined,
  text: string,
): Promise<readonly DiagnosticText[]> {
  const declared = keysIn(text).filter((key) => !HARMLESS.has(key));
  const warnings: DiagnosticText[] = [];
  for (const path of (unit?.get('DropInPaths') ?? '').split(' ').filter((entry) => entry !== '')) {
    try {
      const found = keysIn((await linkedTextAt(host, path)) ?? '');
      const keys = found.filter((key) => declared.includes(key) || DECISIVE.test(key));
      if (keys.length > 0)
        warnings.push(
          diagnostic(
            'setting_not_in_effect',
            `the job may not run as declared, because ${path} sets ${keys.join(', ')}`,
          ),
        );
    } catch (error) {
      warnings.push(diagnostic('check_skipped', `could not check the drop-in ${path}: ${reasonOf(error)}`));
    }
  }
  return warnings;
}
