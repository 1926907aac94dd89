import type { Recipe } from '../recipe.ts';

/**
 * Upstream publishes only source code, with dated versions. AGPL-3.0, so we use it but never distribute it. Takes about
 * six minutes of CPU time.
 */
export const minio: Recipe = {
  from: 'go',
  file: 'minio',
  folder: 'minio',
  programs: { minio: 'github.com/minio/minio' },
  variables: {
    'github.com/minio/minio/cmd.ReleaseTag': 'RELEASE.2026-02-12T20-18-48Z',
    'github.com/minio/minio/cmd.Version': '2026-02-12T20:18:48Z',
  },
};

/** The MinIO CLI. AGPL-3.0. */
export const mc: Recipe = { from: 'go', file: 'mc', folder: 'mc', programs: { mc: 'github.com/minio/mc' } };

/** conda-forge's closest release to Wire's 2023-07-07, for take-overs. */
export const minio2023: Recipe = {
  from: 'conda',
  file: 'minio-2023-08-23.tar.gz',
  packages: ['minio-server=2023.08.23.10.07.06=hbcca054_4'],
  programs: { minio: 'debe026aa395d23f7157ea056c35d8ddc7bd9c83468facac80dda1347074e015' },
  top: 'bin',
};

/** A release that the role supports, as built by conda-forge. */
export const minio2025: Recipe = {
  from: 'conda',
  file: 'minio-2025-01-20.tar.gz',
  packages: ['minio-server=2025.01.20.14.49.07=hbcca054_1'],
  programs: { minio: '4796c8444a65301727494bf2be4dadf18edaf5078e6018089bcf42cbbbfce6cf' },
  top: 'bin',
};

/** The last release of the MinIO CLI, as built by conda-forge. */
export const latestMc: Recipe = {
  from: 'conda',
  file: 'mc-2025-08-13.tar.gz',
  packages: ['minio-client=2025.08.13.08.35.41=hfc2019e_0'],
  programs: { mc: '4c9927bee626bec3ce5da4136b64b394fbdf5fc238e34cba4b5c7075ece10140' },
  top: 'bin',
};

/** A recent rclone, for MinIO's backups. Lab hosts have their distribution's older one. */
export const rclone: Recipe = {
  from: 'conda',
  file: 'rclone-1.73.3.tar.gz',
  packages: ['rclone=1.73.3=h519d9b9_0'],
  programs: { rclone: 'abc51ffe154898416ab54bf766c14f2b81f3e0fc282a6daca4f16e9feddaf6fe' },
  top: 'bin',
};
