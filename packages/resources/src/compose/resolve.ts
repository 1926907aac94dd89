import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { reasonOf } from '../host/read-each.ts';
import { composeArgv, imageId, query } from './docker.ts';
import { type Desired, fileSourcesOf, type Image, type Model, unescapeDollars } from './model.ts';
import type { ComposeParams } from './resource.ts';
import { revisionsOf } from './revisions.ts';

/** The registry is up, but has refused the login or does not know the tag. */
const REFUSED = /unauthorized|denied|no basic auth|authentication required|manifest unknown/i;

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

async function resolveImage(host: Host, project: string, image: string, policy = ''): Promise<Image> {
  const local = await imageId(host, image);
  if (policy === 'never' || (local !== undefined && /^(missing|if_not_present)$/.test(policy))) return { id: local };
  if (image.includes('@')) return { pinned: image, id: local };
  try {
    const pinned = await pin(host, image);
    return { pinned, id: await imageId(host, pinned) };
  } catch (error) {
    // Compose needs no registry for an image that the host has, unless the file insists.
    if (local === undefined || policy === 'always' || REFUSED.test(reasonOf(error))) throw error;
    // Another project may have moved the host's tag.
    const applied = (await revisionsOf(host, project))[0]?.images[image]?.id;
    return { id: (applied && (await imageId(host, applied))) || local, registryError: reasonOf(error) };
  }
}

/** Returns a file as JSON, with its variables substituted. */
async function interpolate(
  host: Host,
  { name, directory, environment }: ComposeParams,
  content: string,
): Promise<string> {
  const { stdout, stderr } = await query(
    host,
    composeArgv(name, directory, 'config', '--format=json'),
    content,
    environment,
  );
  // Compose would only warn, and start the service with an empty password.
  const unset = /The \W*(\w+)\W* variable is not set/.exec(stderr)?.[1];
  if (unset !== undefined)
    throw new ResourceError('bad_params', `the variable ${unset} is not set. Add it to \`environment\`.`);
  return stdout;
}

/** Returns the variables behind configs and secrets. Compose looks them up, because they may be in `.env`. */
async function fileVariables(host: Host, params: ComposeParams, model: Model): Promise<Record<string, string>> {
  const names = Object.values(model.services)
    .flatMap((service) => fileSourcesOf(model, service))
    .flatMap(({ environment }) => environment ?? []);
  if (names.length === 0) return {};
  const environment = Object.fromEntries(names.map((name) => [name, `$${name}`]));
  const file = JSON.stringify({ services: { only: { image: 'none', environment } } });
  return JSON.parse(unescapeDollars(await interpolate(host, params, file))).services.only.environment;
}

/** Has Compose resolve the file. Throws if it is invalid, or if an image is neither on the host nor in a registry. */
export async function resolveProject(host: Host, params: ComposeParams): Promise<Desired> {
  const { name, directory, content, environment } = params;
  const file = await interpolate(host, params, content);
  const model = JSON.parse(file) as Model;
  const images: Record<string, Image> = {};
  for (const [service, { image, build, pull_policy }] of Object.entries(model.services)) {
    if (image === undefined || build !== undefined)
      throw new ResourceError('bad_params', `the service ${service} has \`build\`. Use an image from a registry.`);
    images[image] ??= await resolveImage(host, name, image, pull_policy);
  }
  const { COMPOSE_PROFILES } = environment;
  const variables = {
    ...(COMPOSE_PROFILES !== undefined && { COMPOSE_PROFILES }),
    ...(await fileVariables(host, params, model)),
  };
  const { stdout } = await query(host, composeArgv(name, directory, 'config', '--hash=*'), file, variables);
  const hashes = Object.fromEntries(
    stdout
      .trim()
      .split('\n')
      .map((line) => line.split(' ')),
  );
  return { model, directory, images, variables, hashes };
}
