import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, environmentTable } from '../contract/schema.ts';

export const compose = defineKind({
  kind: 'compose',
  summary: 'A Docker Compose project whose containers are running.',
  params: z.strictObject({
    name: z
      .string()
      .regex(/^[a-z0-9][a-z0-9_-]{0,62}$/, 'must be lowercase letters, digits, "_" and "-"')
      .describe('The name of the project. This is its key.'),
    content: z.string().min(1).max(100_000).describe('The Compose file, as YAML or JSON.'),
    directory: absolutePath.describe('The directory that relative paths and `.env` are in.'),
    environment: environmentTable.default({}).describe('Values for the variables in the file. Use them for secrets.'),
    timeoutMs: z
      .int()
      .min(1_000)
      .max(86_400_000)
      .default(300_000)
      .describe('How long the containers may take to become healthy, in milliseconds.'),
  }),
  key: ({ name }) => name,
  example: `compose('shop', {
  content: fileText('./compose.yaml'),
  directory: '/opt/shop',
  environment: { DATABASE_PASSWORD: params.password },
})`,
  holdsData: false,
  notes: [
    'Needs Docker with Compose 2 or later (`docker compose`). Registries are accessed with the logins of root.',
    'The plan lists the containers that will be created, recreated, started, restarted or removed, with the reason. For a project that is created or removed as a whole, `--diff` lists them. A recreated container keeps its volumes and loses its other files. The plan warns if it would no longer mount one.',
    'Compose starts the changed services in the order of `depends_on`, and reruns the completed tasks that they depend on. A service restarts with a recreated dependency only if it has `restart: true` there.',
    'A changed network is recreated with its containers. That is refused if other containers use it, or if the project did not create it.',
    'A volume is never deleted, so another `driver` or other `driver_opts` are refused. So is another `directory`, until the mounted paths exist there.',
    'Every plan asks the registry for the digest of each tag, and a tag that has moved recreates its containers. To avoid those requests, name the digest in `image`, or set `pull_policy: missing` or `never` for the service. If the registry fails, the image on the host is used with a warning, except with `pull_policy: always`.',
    'If Docker, a login or a file is missing, the plan shows the containers as unknown, because the same apply may be about to provide it.',
    'The step succeeds once every container is running and has passed its health check. A service may instead exit with 0 if it has `restart: "no"`, or if another one waits for it with `service_completed_successfully`.',
    'New content in a mounted file, or in the `file` of a config or secret, recreates nothing. A new value of `content` or `environment` does. Later plans warn while a container still sees a file that was replaced.',
    'A project that was started by hand keeps its containers if they match the file. `directory` must be where it was started.',
    'As with `docker compose --file`, override files are not read, and plans warn about them. A take-over that would recreate a container without its override file is refused.',
    'A rollback restores the previous file, variables and images, unless the images have been pruned. It cannot undo the first change to a project that was started by hand. The last 20 versions are kept on the host, for root only.',
    'Removing it runs `docker compose down`, which keeps volumes, images and mounted directories. The plan warns about anonymous volumes, because a new container would not mount them.',
    'Services with `build` are refused. Push their image to a registry instead.',
  ],
});

export type ComposeParams = ParamsOf<typeof compose>;
