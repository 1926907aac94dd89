import { duration, releaseParam, secretParam, z } from '@rolecall/roles';

const project = z.strictObject({
  /** The Compose file, as text or as an object. */
  compose: z.union([z.string(), z.record(z.string(), z.unknown())]),
  /** Values for the variables in the file. */
  environment: z.record(z.string(), z.union([secretParam(), z.string(), z.number()])).default({}),
  /** The directory for relative paths. Defaults to `/opt/NAME`. */
  directory: z.string().optional(),
  /**
   * How long the containers may take to become healthy.
   * @default '5m'
   */
  timeout: duration.prefault('5m'),
});

export const params = z.object({
  /** Keys of daemon.json. */
  settings: z
    .record(z.string().regex(/^[a-z0-9-]+$/), z.json())
    .refine(
      (all) => !('hosts' in all),
      "`hosts` conflicts with the options in Docker's unit. Use a drop-in for docker.socket",
    )
    .default({}),
  /** Logins for root, by registry. Docker Hub is `docker.io`. */
  registries: z
    .record(
      z.string().regex(/^[\w.-]+(:\d+)?$/, 'expected HOST or HOST:PORT'),
      z.strictObject({ user: z.string(), password: secretParam() }),
    )
    .default({}),
  /** Compose projects by name. */
  projects: z.record(z.string(), project).default({}),
  /** Compose's executable, for systems without a package of Compose 2. */
  compose: releaseParam.omit({ format: true, strip: true }).optional(),
  /**
   * Turns off the start guard, for a data disk that is expected to be blank after a boot.
   * @default false
   */
  ephemeral: z.boolean().default(false),
  /** More directories that the start guard watches, such as the mount point of a disk with bind mounts. */
  dataPaths: z
    .array(z.string().regex(/^\/.*[^\s/]$/, 'expected an absolute path without a trailing slash'))
    .default([]),
  /** Serves the engine's metrics on port 9323. */
  metrics: z.boolean().default(false),
});
export type Params = z.output<typeof params>;
