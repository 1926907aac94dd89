/** The files of a backup that go through restic. mc chooses the names of the archives. */
export const FILES = {
  summary: 'summary.json',
  iam: 'here-iam-info.zip',
  buckets: 'here-bucket-metadata.zip',
} as const;
