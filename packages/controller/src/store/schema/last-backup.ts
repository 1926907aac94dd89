import type { Migration } from '../migration.ts';

const sql = `
  INSERT INTO workflow_record (kind, name, body)
    SELECT 'position', 'controller-backup', '{"name":"controller-backup","at":' || at || '}'
    FROM (
      SELECT seq, at, verb, subject, coalesce(lead(verb) OVER (ORDER BY seq), '') AS next_verb FROM audit
      WHERE verb LIKE 'data.backup%' OR (verb = 'data.restore' AND subject LIKE 'a backup%')
    ) AS entry
    WHERE verb = 'data.backup.stored' OR (verb = 'data.backup' AND CASE
      WHEN subject LIKE '%to be confirmed' THEN next_verb = 'data.restore'
      ELSE next_verb <> 'data.backup.failed' END)
    ORDER BY seq DESC LIMIT 1;
`;

/**
 * Takes the time of the controller's last backup from the audit log. A backup counts if it was confirmed or restored.
 * Older clients confirm nothing, so theirs count unless a failure follows.
 */
export const lastBackupSchema: Migration = { id: 'last-backup-1', sql, postgres: sql };
