import type { SiteBackupsInput, SiteContext } from '@rolecall/roles';

/** Backs up every database each night. The storage must be outside the installation, so it cannot be Wire's own MinIO. */
export const backups = ({ secret }: SiteContext): SiteBackupsInput => ({
  repository: {
    type: 's3',
    endpoint: 'https://backups.example.com',
    bucket: 'wire-backups',
    accessKey: secret('s3/access-key'),
    secretKey: secret('s3/secret-key'),
  },
  schedule: '02:00',
  keep: 14,
  // Add the line that `controller data keygen recovery.key` prints. Plans warn until you do.
});
