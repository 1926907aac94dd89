import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { numberOrText, table } from '../contract/schema.ts';

/** An argument for the engine. It is visible to every user on the host, and must fit on one line. */
const argument = z
  .string()
  .max(4096)
  .regex(/^[^\n\r\0]*$/, 'must not contain a line break')
  .refine(
    (text) => secretsIn(text).length === 0,
    'must not contain a secret, because command lines are public. Use `environment`',
  );

const hex = (what: string) => z.string().regex(/^[0-9a-f]{64}$/, `${what} must be 64 lowercase hexadecimal digits`);

const params = z.strictObject({
  name: z
    .string()
    .regex(/^[a-z0-9][a-z0-9_-]{0,62}$/, 'must contain only lowercase letters, digits, "_" and "-"')
    .describe('Its name, and that of its unit `NAME.service`. This is its key.'),
  image: z
    .string()
    .max(1024)
    .regex(
      /^[a-z0-9][a-z0-9.-]*(:[0-9]+)?\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$/,
      'must include its registry and a tag or digest, such as docker.io/library/redis:7.4. With an `archive`, it needs the digest',
    )
    .describe('The image, with its registry and a tag or digest. The digest of a tag comes from `rolecall.lock`.'),
  archive: z
    .strictObject({
      sha256: hex('a checksum').describe('The checksum of the archive.'),
      id: hex('an id')
        .optional()
        .describe(
          'The id of the image in the archive, as shown by `podman image inspect --format {{.Id}}`. Needed if the archive does not contain the exact manifest that `image` names.',
        ),
    })
    .optional()
    .describe(
      'An archive of the image on the controller (`controller artifacts add`). Hosts load it, and need no registry. Made by `skopeo copy`, `podman save` or `docker save`, without compression.',
    ),
  engine: z
    .enum(['podman', 'docker'])
    .default('podman')
    .describe("The program that runs it. The host must have it: declare `pkg('podman')` first."),
  command: z
    .array(argument)
    .max(256)
    .default([])
    .describe("Arguments after the image. Default: the image's own command."),
  environment: table(
    z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, 'a variable name must contain only letters, digits and "_"'),
    numberOrText(
      z
        .string()
        .max(32_768)
        .regex(/^[^\n\r\0]*$/, 'must not contain a line break'),
    ),
  )
    .default({})
    .describe('Environment variables. They may contain secrets, because only root can read their file.'),
  ports: z
    .array(
      argument.regex(
        /^([0-9a-f.:[\]]+:)?[0-9]{1,5}:[0-9]{1,5}(\/(tcp|udp))?$/,
        'must have the form [ADDRESS:]HOST:CONTAINER[/udp]',
      ),
    )
    .max(100)
    .default([])
    .describe('Port mappings from the host to the container: `127.0.0.1:8080:80`.'),
  volumes: z
    .array(argument.regex(/^\/[^:]*:\/[^:]*(:[a-zA-Z,]+)?$/, 'must have the form /ON-HOST:/IN-CONTAINER[:ro]'))
    .max(100)
    .default([])
    .describe('Host directories to mount in the container: `/srv/data:/data:ro`.'),
  network: argument
    .regex(/^[a-z0-9][a-z0-9_.:-]*$/, 'must be a network name')
    .optional()
    .describe("`host`, or the name of a network. Default: the engine's own."),
  user: argument
    .regex(/^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$/, 'must be a user name or ID')
    .optional()
    .describe('The user in the container that runs the program.'),
  readOnly: z.boolean().default(false).describe('Whether the program can write only to volumes.'),
  options: z.array(argument).max(100).default([]).describe('More options for `run`, such as `--cap-drop=ALL`.'),
  after: z
    .array(argument.regex(/^[A-Za-z0-9:_.\\@-]+$/, 'must be a unit name'))
    .max(50)
    .default([])
    .describe('Units that start before it.'),
  stopSeconds: z.int().min(1).max(86_400).default(30).describe('How many seconds it has to shut down gracefully.'),
});

export const container = defineKind({
  kind: 'container',
  summary: 'A container as a systemd unit. Its environment is in a file that only root can read.',
  params,
  key: ({ name }) => name,
  alongside: () => ({ locks: ['the units of systemd'] }),
  blobs: ({ archive }) => (archive === undefined ? [] : [archive.sha256]),
  example: `container('shop', {
  image: 'registry.example.net/shop:1.4',
  environment: { DATABASE_PASSWORD: params.password },
  ports: ['127.0.0.1:8080:8080'],
})
service('shop', { enabled: true, running: true, restartOn: ['container:shop'] })`,
  disturbs: () => 'may stop',
  holdsData: false,
  notes: [
    'Declare a `service` with the same name to run it. With `restartOn`, it restarts when the image, environment or options change, once the new image is on the host.',
    'The image is downloaded by its digest before the unit is written, and never when the unit starts. Old images stay, so that you can go back. Delete them with the engine’s `image prune`.',
    'With an `archive`, the image is identified by its id, the checksum of its configuration, which is the same for every engine. Archives seldom keep the digest of a registry. If the archive contains the manifest that `image` names (`skopeo copy docker://IMAGE oci-archive:FILE` keeps it), the id follows from that. Otherwise the site must name the id, and the plan lists those in the archive.',
    'Docker loads only archives from `docker save`. With the containerd image store, Docker uses other ids, and archives are refused.',
    'Credentials for registries are those of root on the host (`podman login`, or a `file` for /root/.docker/config.json).',
    'Removing it deletes the unit, environment and image. Volumes stay, because they are directories of the host. Remove the service as well, or the container keeps running until it is stopped.',
    'On Ubuntu 24.04, AppArmor lets podman send only TERM, INT, QUIT and KILL to containers. Send any other signal to the process itself: `kill -s HUP "$(podman inspect --format \'{{.State.Pid}}\' NAME)"`.',
    'Tested with Debian’s podman, on a host that is itself a container. There the engine needs `vfs` storage, because layers cannot be on an overlay, and `options: ["--cgroups=disabled"]`, because control groups cannot be given to a container. For Docker, only the files and commands are tested.',
  ],
});

export type ContainerParams = ParamsOf<typeof container>;
