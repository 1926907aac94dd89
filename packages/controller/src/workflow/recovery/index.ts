// The CLI's entry point for recovering a controller from a site's repository.
export { openArchive } from '../../content/recovery/archive.ts';
export { createRecoveryKey, fingerprintInKey } from '../../content/recovery/recovery-key.ts';
export { type SelectedBackup, selectBackup } from '../../content/recovery/select-backup.ts';
export { readSite } from '../../plan/evaluator/read-site.ts';
