import {
  type Answers,
  architectureOf,
  artifact,
  ask,
  assert,
  compose,
  type DataSet,
  type Declared,
  type DiagnosticText,
  defineRole,
  diagnostic,
  directory,
  distributionOf,
  file,
  fromUpstream,
  type HostContext,
  link,
  pkg,
  programText,
  refuse,
  requireFact,
  valuesByHost,
  withLocationCheck,
} from '@rolecall/roles';
import { type Decision, decide, type Engine, METRICS_PORT } from './engine.ts';
import { engineResources, KEPT } from './engine-resources.ts';
import { type Params, params } from './params.ts';
import { unverified } from './read-back.ts';

type Context = HostContext<Params> & { readonly decided: Decision };

const INSPECT = programText(new URL('./inspect.sh', import.meta.url));
const UNGUARDED_MOUNTS = programText(new URL('./unguarded-mounts.sh', import.meta.url));
const GUARD_RECORD = '/var/lib/rolecall-guard/docker';
const DATA_PATHS = programText(new URL('./data-paths.sh', import.meta.url));
const PLUGINS = '/usr/local/lib/docker/cli-plugins';

function composeResources({ host, params: options }: Context, engine: Engine): readonly Declared[] {
  if (options.compose !== undefined) {
    const compose = fromUpstream(options.compose, (version) => {
      const file = `docker-compose-linux-${architectureOf(host, { amd64: 'x86_64', arm64: 'aarch64' })}`;
      const url = `https://github.com/docker/compose/releases/download/v${version}/${file}`;
      return { url, checksums: `${url}.sha256` };
    });
    return [
      artifact('/opt/docker-compose', { ...compose, format: 'file', ...KEPT }),
      directory('/usr/local/lib/docker', KEPT),
      directory(PLUGINS, KEPT),
      link(`${PLUGINS}/docker-compose`, { target: '/opt/docker-compose/current/docker-compose', ...KEPT }),
    ];
  }
  if (Object.keys(options.projects).length === 0) return [];
  const { id, version } = requireFact(host.facts.os);
  if (engine.isOurs && distributionOf(host).family === 'rhel') return [pkg('docker-compose-plugin', KEPT)];
  if (engine.isVendors) return engine.hasCompose ? [] : [pkg('docker-compose-plugin', KEPT)];
  if (id === 'ubuntu') return [pkg('docker-compose-v2', KEPT)];
  if (Number(version) !== 12) return [pkg('docker-compose', KEPT)];
  return engine.hasCompose
    ? []
    : refuse(`Debian 12 on ${host.name} has no package of Compose 2. Set \`compose\` to its release`);
}

function loginResources({ registries }: Params): readonly Declared[] {
  const entries = Object.entries(registries).map(([registry, { user, password }]) => [
    `/auths/${registry === 'docker.io' ? 'https:~1~1index.docker.io~1v1~1' : registry}`,
    { username: user, password: `${password}` },
  ]);
  if (entries.length === 0) return [];
  return [
    directory('/root/.docker', { mode: 0o700 }),
    file('/root/.docker/config.json', { format: 'json', keys: Object.fromEntries(entries), mode: 0o600 }),
  ];
}

const projectResources = ({ projects }: Params): readonly Declared[] =>
  Object.entries(projects).flatMap(([name, project]) => [
    compose(name, {
      content: typeof project.compose === 'string' ? project.compose : JSON.stringify(project.compose),
      directory: project.directory ?? `/opt/${name}`,
      environment: Object.fromEntries(Object.entries(project.environment).map(([key, value]) => [key, `${value}`])),
      timeoutMs: project.timeout,
    }),
  ]);

const NO_START_GUARD = diagnostic(
  'no_start_guard',
  'Docker has no start guard, because its --data-root is not an absolute path',
);

function bindMountWarnings(answers: Answers<readonly string[]>): readonly DiagnosticText[] {
  const warnings = [...new Set(valuesByHost(answers).flatMap(([, volumes]) => volumes))].map((volume) =>
    diagnostic('bind_mount_not_guarded', `containers write to ${volume}, and would start empty without that volume`),
  );
  const unchecked = Object.keys(answers ?? {}).filter((host) => answers[host]?.is === 'unknown');
  if (unchecked.length === 0) return warnings;
  const others = unchecked.length > 1 ? ` and ${unchecked.length - 1} more` : '';
  return [
    ...warnings,
    diagnostic('check_skipped', `could not check for unguarded bind mounts on ${unchecked[0]}${others}`),
  ];
}

/** The guard skips a directory that does not exist, and would later adopt it if a container created it. */
const requireDataPath = (path: string): Declared =>
  assert(`the data directory ${path} exists`, {
    command: ['sh', '-c', withLocationCheck('check_location "$1" && test -d "$1"'), 'sh', path],
    hint: 'Mount its disk or create it, or correct `dataPaths`.',
  });

/** The guard is part of the service's unit, so it also covers a start through docker.socket. */
function data({ host, params: { ephemeral, dataPaths }, decided }: Context): DataSet | null {
  const engine = decided.engines[host.name];
  if (ephemeral || engine === undefined || engine.hidesDataRoot) return null;
  return {
    name: 'docker',
    unit: 'docker.service',
    paths: { printedBy: ['sh', '-c', DATA_PATHS, 'data-paths', ...dataPaths] },
    advice: "Mount the disk with Docker's data again, and apply the site.",
  };
}

function resources(context: Context): readonly Declared[] {
  const engine = context.decided.engines[context.host.name];
  if (engine === undefined) {
    const hint = 'The host did not respond during planning. Apply again.';
    return [assert('the existing Docker was inspected during planning', { command: ['false'], hint })];
  }
  return [
    ...[...new Set(context.params.dataPaths)].map(requireDataPath),
    ...engineResources(context.host, engine),
    ...composeResources(context, engine),
    ...loginResources(context.params),
    ...projectResources(context.params),
  ];
}

/** Runs the Docker engine with its settings, registry logins and Compose projects. */
export const docker = defineRole({
  name: 'docker',
  needs: { families: { debian: 'tested', rhel: 'untested' } },
  params,
  observe: {
    setup: ({ host }) =>
      ask.command(['bash', '-c', INSPECT, 'inspect', distributionOf(host).family], {
        ...{ reads: 'everything', timeoutMs: 30_000 },
        parse: ({ exitCode, stdout }): readonly string[] | undefined =>
          exitCode === 0 ? stdout.split('\n') : undefined,
      }),
    unguarded: ({ params: { dataPaths } }) =>
      ask.command(['bash', '-c', UNGUARDED_MOUNTS, 'unguarded-mounts', GUARD_RECORD, ...dataPaths], {
        ...{ reads: 'everything', timeoutMs: 30_000 },
        parse: ({ stdout }): readonly string[] => stdout.split('\n').filter((line) => line !== ''),
      }),
  },
  // Debian 12 has no package of Compose, but the host may have Docker's own. Only a plan can tell.
  whenBlank: () => ({ setup: ['compose'], unguarded: [] }),
  decide({ params: options, peers, answers }) {
    const { engines } = decide(options, peers, answers.setup);
    const warnings = new Set(Object.values(engines).flatMap((engine) => engine.warnings));
    return {
      engines,
      ...unverified(options.settings),
      warnings: [...warnings, ...(options.ephemeral ? [] : bindMountWarnings(answers.unguarded))],
    };
  },
  data,
  resources,
  warnings: ({ host, params: { ephemeral }, decided }) =>
    decided.engines[host.name]?.hidesDataRoot && !ephemeral ? [NO_START_GUARD] : [],
  probe: () => ask.unit('docker.service'),
  outputs: ({ params: { metrics }, host: { address } }) => ({
    address,
    metrics: metrics ? { job: 'docker', address, port: METRICS_PORT } : null,
  }),
});
