import type { BackupList, BackupProblem, BackupRow, BackupStatus } from '../api/backups.ts';
import { CONTROLLER_USE, SET_RECOVERY_KEY } from '../backups/settings.ts';
import { readable } from '../diagnostic.ts';
import { PROGRAMS_DIRECTORY } from '../host-programs.ts';
import { quoteIfNeeded, shellLine } from '../shell-quote.ts';
import type { Finding, MinorFinding } from './finding.ts';

const ACCESS = 'give the controller access to the repository, or reconnect the hosts';

/** Deleting a held backup too early only moves the hold to the one before it. */
function howToRelease(backup: BackupRow | undefined): string {
  if (backup === undefined || backup.storage === 'host')
    return 'wait until it is due to expire. Doctor then prints the command that releases it';
  const when = 'once the backups before it have expired';
  // By default, pruning would also remove every other backup that is older than a week.
  if (backup.storage === 'controller')
    return `${when}, run: controller artifacts prune --older-than 3660d --release ${quoteIfNeeded(backup.id)}`;
  return `${when}, run on a member: ${shellLine([`/usr/local/lib/rolecall/backups-${backup.use}`, 'delete', backup.id])}`;
}

const adviceFor = (
  { use, configured }: BackupStatus,
  backup?: BackupRow,
): Readonly<Record<BackupProblem['kind'], string>> => ({
  unknown: ACCESS,
  stale: ACCESS,
  late: `check controller backups ${use}, then run: controller backup ${use}`,
  failed: `fix the cause, then run: controller backup ${use}`,
  'drill-failed': 'fix the cause, then repeat the drill',
  missing: configured ? `controller backup ${use}` : 'set `backups` in the site, or `backups: false` if it needs none',
  warnings: "read them in the run's log, or on the host with: journalctl -u 'backups-*'",
  held: `if data is missing, restore that backup. Otherwise, ${howToRelease(backup)}`,
  retention: 'fix the cause; the next backup tries again',
  unreadable: 'upgrade the controller if a newer release wrote them; otherwise repair or delete them',
  foreign:
    'set another `name` in `backups`, or `readOnly: true` in a copy. Adopt them only if that cluster is permanently gone',
  'wrong-key': `set the original key again. The members may have it in ${PROGRAMS_DIRECTORY}/backups-${use}.checked-key.secret`,
  elsewhere: `keep that repository until there is a newer backup: controller backup ${use}`,
  mixed: 'apply the site to all members',
  schedule: 'controller schedules',
  unchecked: 'on the host: journalctl -u rolecall-agent',
});

const controllerAdvice = ({ configured }: BackupStatus): Partial<ReturnType<typeof adviceFor>> => ({
  stale: 'give the controller access to the repository',
  late: "check the controller's log, and its access to the repository",
  failed: 'fix the cause; the controller tries again every five minutes',
  missing: configured ? 'wait for the first backup' : SET_RECOVERY_KEY,
  unreadable: "check the controller's clock, and delete that file from the repository",
  unchecked: 'unless this is a proxy, use a server elsewhere',
  schedule: 'apply the site as an unrestricted admin',
});

/** Only `findings` change the exit code, so that a site without `backups` does not start to fail a check. */
export function examineBackups({ backups, uses }: BackupList): {
  readonly findings: readonly Finding[];
  readonly warnings: readonly MinorFinding[];
} {
  const findings: Finding[] = [];
  const warnings: MinorFinding[] = [];
  for (const status of uses) {
    for (const { kind, message, backup } of status.problems) {
      const row = backups.find(({ site, use, id }) => id === backup && site === status.site && use === status.use);
      // A first backup that does not arrive is reported as late.
      const isMinor =
        !status.configured ||
        ['unchecked', 'warnings', 'elsewhere'].includes(kind) ||
        (kind === 'missing' && status.schedule !== null);
      const finding = {
        what: `${status.site}/${status.use}: ${readable(message)}`,
        todo: (status.use === CONTROLLER_USE && controllerAdvice(status)[kind]) || adviceFor(status, row)[kind],
        page: '/backups',
      };
      if (isMinor) warnings.push({ ...finding, code: 'backup_needs_attention', subject: 'backups' });
      else findings.push(finding);
    }
  }
  return { findings, warnings };
}
