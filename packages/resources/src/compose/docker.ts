import { ResourceError } from '../contract/error.ts';
import type { Completed, Host } from '../contract/host.ts';
import { ending, lastLines, runChecked, succeeded } from '../host/checked.ts';
import type { Container, Desired, Image, Model } from './model.ts';
import type { ComposeParams } from './resource.ts';

const ENVIRONMENT = { HOME: '/root' };
/** Allows for large images on slow connections. */
const PULL_TIMEOUT_MS = 3_600_000;
const LABEL = 'com.docker.compose';

/** Returns the command for a project whose file is on standard input. */
export const composeArgv = (name: string, directory: string, ...args: readonly string[]): readonly string[] => [
  ...['docker', 'compose', '--ansi=never', `--project-name=${name}`, `--project-directory=${directory}`, '--file=-'],
  ...args,
];

async function query(host: Host, argv: readonly string[], input?: string, variables = {}): Promise<Completed> {
  const completed = await host.query(argv, { input, environment: { ...variables, ...ENVIRONMENT } });
  if (succeeded(completed)) return completed;
  const reason = lastLines({ stdout: '', stderr: completed.stderr }).join(' ') || `docker ${ending(completed)}`;
  throw new ResourceError('command_failed', reason);
}

export async function run(
  host: Host,
  what: string,
  argv: readonly string[],
  input?: string,
  timeoutMs = PULL_TIMEOUT_MS,
) {
  await runChecked(host, what, { argv, input, environment: ENVIRONMENT, timeoutMs });
}

const CONTAINER_FORMAT = `{"id":{{json .Id}},"name":{{json (slice .Name 1)}},"imageId":{{json .Image}},
"labels":{{json .Config.Labels}},"status":{{json .State.Status}},"exitCode":{{.State.ExitCode}},
"health":{{with index .State "Health"}}{{json .Status}}{{else}}""{{end}},
"restarts":{{.RestartCount}},"mounts":{{json .Mounts}}}`.replaceAll('\n', '');

type Inspected = Omit<Container, 'service' | 'hash' | 'directory' | 'mounts'> & {
  readonly labels: Readonly<Record<string, string>>;
  readonly mounts: readonly { readonly Name?: string; readonly Source: string; readonly Destination: string }[];
};

/** Lists the containers of a project's services, including stopped ones. */
export async function containersOf(host: Host, project: string): Promise<readonly Container[]> {
  const filters = [`--filter=label=${LABEL}.project=${project}`, `--filter=label=${LABEL}.oneoff=False`];
  const ids = (await query(host, ['docker', 'ps', '--all', '--quiet', ...filters])).stdout.split('\n').filter(Boolean);
  if (ids.length === 0) return [];
  const { stdout } = await query(host, ['docker', 'container', 'inspect', `--format=${CONTAINER_FORMAT}`, ...ids]);
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Inspected)
    .map(({ labels, mounts, ...rest }) => ({
      ...rest,
      service: labels[`${LABEL}.service`] ?? '',
      hash: labels[`${LABEL}.config-hash`] ?? '',
      directory: labels[`${LABEL}.project.working_dir`] ?? '',
      mounts: mounts
        .filter(({ Source }) => Source !== '')
        .map(({ Name, Source, Destination }) => ({ source: Name || Source, target: Destination })),
    }))
    .sort((left, right) => left.name.localeCompare(right.name));
}

/** Returns the ID of a local image, or undefined if the host does not have it. */
export async function imageId(host: Host, reference: string): Promise<string | undefined> {
  const completed = await host.query(['docker', 'image', 'inspect', '--format={{.Id}}', reference]);
  return succeeded(completed) ? completed.stdout.trim() : undefined;
}

export async function lastLogLines(host: Host, { id }: Container): Promise<readonly string[]> {
  return lastLines(await host.query(['docker', 'logs', '--tail=15', id]));
}

/** Compose asks the registry through the engine, so it uses the engine's mirrors, certificates and logins. */
async function pin(host: Host, image: string): Promise<string> {
  // Compose 2.26 resolves digests only with --no-interpolate.
  const options = ['--resolve-image-digests', '--no-interpolate', '--format=json'];
  const argv = composeArgv('resolve', '/var/empty', 'config', ...options);
  const { stdout } = await query(host, argv, JSON.stringify({ services: { only: { image } } }));
  const digest = /@sha256:[0-9a-f]{64}/.exec(stdout)?.[0];
  if (digest === undefined) throw new ResourceError('unknown_state', `Compose did not print a digest for ${image}`);
  return `${image}${digest}`;
}

async function resolveImage(host: Host, image: string, policy = 'always'): Promise<Image> {
  const local = await imageId(host, image);
  if (policy === 'never' || (local !== undefined && /^(missing|if_not_present)$/.test(policy))) return { id: local };
  if (image.includes('@')) return { pinned: image, id: local };
  const pinned = await pin(host, image);
  return { pinned, id: await imageId(host, pinned) };
}

/** Has Compose resolve the file. Throws if it is invalid, or if a registry cannot be reached. */
export async function resolveProject(host: Host, params: ComposeParams): Promise<Desired> {
  const { name, directory, content, environment } = params;
  const config = (...args: readonly string[]) => composeArgv(name, directory, 'config', ...args);
  const { stdout, stderr } = await query(host, config('--format=json'), content, environment);
  // Compose would only warn, and start the service with an empty password.
  const unset = /The \W*(\w+)\W* variable is not set/.exec(stderr)?.[1];
  if (unset !== undefined)
    throw new ResourceError('bad_params', `The variable ${unset} is not set. Add it to \`environment\`.`);
  const model = JSON.parse(stdout) as Model;
  const images: Record<string, Image> = {};
  for (const [service, { image, build, pull_policy }] of Object.entries(model.services)) {
    if (image === undefined || build !== undefined)
      throw new ResourceError('bad_params', `The service ${service} has \`build\`. Use an image from a registry.`);
    images[image] ??= await resolveImage(host, image, pull_policy);
  }
  const lines = (await query(host, config('--hash=*'), stdout)).stdout.trim().split('\n');
  return { model, directory, images, hashes: Object.fromEntries(lines.map((line) => line.split(' '))) };
}

type PulledImages = Record<string, Image & { readonly id: string }>;

/** Pulls the images by digest, which moves no tag. */
export async function pullImages(host: Host, { images, model }: Desired): Promise<PulledImages> {
  const pulled: PulledImages = {};
  for (const [reference, { pinned, id }] of Object.entries(images)) {
    const local = id && (await imageId(host, id));
    const platform = Object.values(model.services).find(({ image }) => image === reference)?.platform;
    const options = ['--quiet', ...(platform === undefined ? [] : [`--platform=${platform}`])];
    if (!local && pinned !== undefined)
      await run(host, `Failed to pull ${pinned}`, ['docker', 'pull', ...options, pinned]);
    const present = local || (pinned && (await imageId(host, pinned)));
    if (!present) throw new ResourceError('other_image', `The image ${reference} is not on this host.`);
    pulled[reference] = { pinned, id: present };
  }
  return pulled;
}

/** Pulls the images, and points the tags that the file uses at them. */
export async function provideImages(host: Host, desired: Desired): Promise<Desired['images']> {
  const pulled = await pullImages(host, desired);
  for (const [reference, { id }] of Object.entries(pulled))
    if (!reference.includes('@') && (await imageId(host, reference)) !== id)
      await run(host, `Failed to tag ${reference}`, ['docker', 'tag', id, reference]);
  return pulled;
}
