import { RoleError } from './error.ts';
import { RPM_FUNCTIONS } from './generated/programs.ts';
import { prependHelpers } from './shell-script.ts';

/**
 * Adds the functions `rpm_version PACKAGE`, `rpm_shipped FILE` and `rpm_older VERSION VERSION` to a shell script that
 * calls them. `replacements` is deprecated, because shellcheck never sees the result. Pass the script an argument
 * instead, or join it with a file for each family using `shellScript`.
 * @throws RoleError if the script does not contain one of the patterns in `replacements`
 *
 * @example
 *   ask.command(['sh', '-c', rhelScript('rpm_version "$1"'), 'version', 'httpd'])
 */
export function rhelScript(script: string, replacements: readonly (readonly [string | RegExp, string])[] = []): string {
  const adapted = replacements.reduce((text, [pattern, replacement]) => {
    const parts = text.split(pattern);
    if (parts.length === 1) throw new RoleError('bad_params', `cannot adapt a script that does not contain ${pattern}`);
    return parts.join(replacement);
  }, script);
  if (!/\brpm_(version|shipped|older)\b/.test(adapted)) return adapted;
  return prependHelpers(RPM_FUNCTIONS, adapted);
}
