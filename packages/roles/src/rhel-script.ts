import { RoleError } from './error.ts';
import { RPM_FUNCTIONS } from './generated/programs.ts';

/**
 * Adapts a shell script to the RHEL family, so that its text stays the same on other hosts. The result can call
 * `rpm_version PACKAGE`, `rpm_shipped FILE` and `rpm_older VERSION VERSION`.
 * @throws RoleError if the script does not contain one of the patterns
 *
 * @example
 *   rhelScript(RELOAD, [['reload apache2', 'reload httpd']])
 */
export function rhelScript(script: string, replacements: readonly (readonly [string | RegExp, string])[] = []): string {
  const adapted = replacements.reduce((text, [pattern, replacement]) => {
    const parts = text.split(pattern);
    if (parts.length === 1) throw new RoleError('bad_params', `cannot adapt a script that does not contain ${pattern}`);
    return parts.join(replacement);
  }, script);
  if (!/\brpm_(version|shipped|older)\b/.test(adapted)) return adapted;
  return adapted.replace(/^(#!.*\n)?/, (shebang) => shebang + RPM_FUNCTIONS.replace(/^#.*\n/gm, ''));
}
