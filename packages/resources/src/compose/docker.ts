import { ResourceError } from '../contract/error.ts';
import type { Command, Completed, Host } from '../contract/host.ts';
import { ending, lastLines, runChecked, succeeded } from '../host/checked.ts';
import { type Container, type Definition, type Desired, type Existing, type Image, LABEL } from './model.ts';

const ENVIRONMENT = { HOME: '/root' };
/** Allows for large images on slow connections. */
const PULL_TIMEOUT_MS = 3_600_000;

export const hasDocker = async (host: Host): Promise<boolean> => (await host.stat('/usr/bin/docker')) !== undefined;

/** Returns the command for a project whose file is on standard input. */
export const composeArgv = (name: string, directory: string, ...args: readonly string[]): readonly string[] => [
  ...['docker', 'compose', '--ansi=never', `--project-name=${name}`, `--project-directory=${directory}`, '--file=-'],
  ...args,
];

function queryFailed(completed: Completed): ResourceError {
  const reason = lastLines({ stdout: '', stderr: completed.stderr }).join(' ') || `docker ${ending(completed)}`;
  return new ResourceError('command_failed', reason);
}

export async function query(host: Host, argv: readonly string[], input?: string, variables = {}): Promise<Completed> {
  const completed = await host.query(argv, { input, environment: { ...variables, ...ENVIRONMENT } });
  if (!succeeded(completed)) throw queryFailed(completed);
  return completed;
}

export async function run(
  host: Host,
  what: string,
  argv: readonly string[],
  { input, environment, timeoutMs = PULL_TIMEOUT_MS }: Partial<Command> = {},
) {
  await runChecked(host, what, { argv, input, environment: { ...environment, ...ENVIRONMENT }, timeoutMs });
}

const CONTAINER_FORMAT = `{"id":{{json .Id}},"name":{{json (slice .Name 1)}},"imageId":{{json .Image}},
"labels":{{json .Config.Labels}},"status":{{json .State.Status}},"exitCode":{{.State.ExitCode}},
"health":{{with index .State "Health"}}{{json .Status}}{{else}}""{{end}},
"pid":{{.State.Pid}},"restarts":{{.RestartCount}},"mounts":{{json .Mounts}}}`.replaceAll('\n', '');

type Inspected = Omit<Container, 'service' | 'hash' | 'directory' | 'files' | 'mounts'> & {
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
      files: labels[`${LABEL}.project.config_files`]?.split(',') ?? [],
      mounts: mounts
        .filter(({ Source }) => Source !== '')
        .map(({ Name, Source, Destination }) => ({ source: Name || Source, target: Destination })),
    }))
    .sort((left, right) => left.name.localeCompare(right.name));
}

/** Inspects networks or volumes, and omits missing ones. */
export async function inspectExisting(
  host: Host,
  type: 'network' | 'volume',
  definitions: readonly Definition[],
): Promise<readonly Existing[]> {
  if (definitions.length === 0) return [];
  const argv = ['docker', type, 'inspect', ...definitions.map(({ name }) => name)];
  const completed = await host.query(argv, { environment: ENVIRONMENT });
  const areMissing = /no such (network|volume)|network \S+ not found/i.test(completed.stderr);
  if (!succeeded(completed) && !areMissing) throw queryFailed(completed);
  return JSON.parse(completed.stdout);
}

/** Returns the names of a network's containers, including stopped ones. */
export async function containersOnNetwork(host: Host, network: string): Promise<readonly string[]> {
  const { stdout } = await query(host, ['docker', 'ps', '--all', `--filter=network=${network}`, '--format={{.Names}}']);
  return stdout.split('\n').filter(Boolean);
}

/** Returns the ID of a local image, or undefined if the host does not have it. */
export async function imageId(host: Host, reference: string): Promise<string | undefined> {
  const completed = await host.query(['docker', 'image', 'inspect', '--format={{.Id}}', reference]);
  return succeeded(completed) ? completed.stdout.trim() : undefined;
}

export async function lastLogLines(host: Host, { id }: Container): Promise<readonly string[]> {
  return lastLines(await host.query(['docker', 'logs', '--tail=15', id]));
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
      await run(host, `failed to pull ${pinned}`, ['docker', 'pull', ...options, pinned]);
    const present = local || (pinned && (await imageId(host, pinned)));
    if (!present) throw new ResourceError('other_image', `the image ${reference} is not on this host.`);
    pulled[reference] = { pinned, id: present };
  }
  return pulled;
}

/** Points the tags that the file uses at the pulled images. */
export async function tagImages(host: Host, { images }: Desired): Promise<void> {
  for (const [reference, { id }] of Object.entries(images))
    if (id !== undefined && !reference.includes('@') && (await imageId(host, reference)) !== id)
      await run(host, `failed to tag ${reference}`, ['docker', 'tag', id, reference]);
}
