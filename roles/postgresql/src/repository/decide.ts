import { type DiagnosticText, diagnostic, refuse } from '@rolecall/roles';
import type { Params } from '../params.ts';
import type { Use } from './program.ts';

export const OPT_OUT = 'pass `{ backups: false }` as the third argument of on()';

/** Refuses parameters that conflict with the site's repository. */
export function refuseConflicts({
  use,
  backups,
  params,
}: Use & { params: Pick<Params, 'backups' | 'settings'> }): void {
  if (backups === undefined) return;
  if (params.backups !== undefined)
    refuse(
      `${use} has two backup repositories: the site's, and ${params.backups.path} from its \`backups\` parameter. To keep using the parameter, ${OPT_OUT}. To switch, remove the parameter, which does not delete its backups`,
    );
  const setting = Object.keys(params.settings).find((name) => /^archive_(mode|command|library)$/.test(name));
  if (setting !== undefined)
    refuse(`${use} archives its WAL to the site's repository. Remove ${setting} from \`settings\`, or ${OPT_OUT}`);
}

/** Warns if the apply switches away from the `backups` parameter. `lines` are from inspect.sh. */
export function switchWarnings({ use, backups }: Use, lines: readonly string[]): readonly DiagnosticText[] {
  const prefix = `/etc/pgbackrest/rolecall-${use}.conf:repo1-path=`;
  const path = lines.find((line) => line.startsWith(prefix))?.slice(prefix.length);
  if (backups === undefined || path === undefined) return [];
  return [
    diagnostic(
      'earlier_backups_left',
      `${use} switches to the site's repository. Its earlier backups stay in ${path} until you delete them`,
    ),
  ];
}
