import {
  artifact,
  command,
  type Declared,
  directory,
  distributionOf,
  file,
  git,
  type Host,
  pkg,
  programText,
  pythonEnv,
  reclaimData,
  user,
} from '@rolecall/roles';
import { type Decision, isCommitId } from './decide.ts';
import type { Params } from './params.ts';
import { dataOf, PROGRAM, releasePath, rootOf, searchPath, sshCommand, sshDirectory } from './paths.ts';

export interface Deployment {
  readonly use: string;
  readonly params: Params;
  readonly decided: Decision;
}

const PROGRAM_TEXT = programText(new URL('./app.sh', import.meta.url));
const BUILD_TIMEOUT_MS = 3_600_000;
/** Earlier releases stay for rollbacks, until they are pruned. */
const KEPT = { remove: 'keep' } as const;

function sshResources({ use, params }: Deployment): readonly Declared[] {
  const ssh = params.git?.ssh;
  if (ssh === undefined) return [];
  return [
    directory(sshDirectory(use)),
    file(`${sshDirectory(use)}/key`, { content: `${ssh.key}\n`, owner: use, mode: 0o600 }),
    file(`${sshDirectory(use)}/known_hosts`, { content: `${ssh.knownHosts.trim()}\n` }),
  ];
}

function codeResources({ use, params, decided: { release, ref } }: Deployment): readonly Declared[] {
  if (params.artifact !== undefined) {
    // The role prunes releases itself, because it knows which one is running.
    const options = { ...params.artifact, version: release, link: false, keep: 100, owner: use, group: use, ...KEPT };
    return [artifact(`${rootOf(use)}/releases`, options)];
  }
  if (params.git === undefined || ref === null) return [];
  const { repository, ssh } = params.git;
  const environment = ssh && { environment: { GIT_SSH_COMMAND: sshCommand(use) } };
  // The first release is checked out by name. A later push is a new release, and not drift of this one.
  const pinned = !isCommitId(ref) && { update: false };
  return [git(releasePath(use, release), { repository, ref, depth: 1, user: use, ...environment, ...pinned, ...KEPT })];
}

/** Returns the resources that install a release's dependencies and build it. */
function buildResources({ use, params, decided: { release } }: Deployment): readonly Declared[] {
  const path = releasePath(use, release);
  const { requirements, npm, build, buildEnvironment } = params;
  const environment = { HOME: dataOf(use), ...buildEnvironment };
  const commands = [...(npm ? [['npm', 'ci', '--no-audit', '--no-fund', '--no-update-notifier']] : []), ...build];
  const steps = commands.map((argv, index) => {
    const marker = `${path}/.rolecall-built-${index + 1}`;
    return command(`build ${use}, step ${index + 1}: ${argv[0]}`, {
      ...{ argv: [PROGRAM, 'build', marker, ...argv], creates: marker, timeoutMs: BUILD_TIMEOUT_MS },
      ...{ user: use, directory: path, environment: { PATH: searchPath(path), ...environment } },
    });
  });
  if (requirements === undefined) return steps;
  return [
    pythonEnv(`${path}/.venv`, { requirements: `${path}/${requirements}`, user: use, environment, ...KEPT }),
    ...steps,
  ];
}

/** Returns the resources that put a release on a host, next to the running release. */
export function releaseResources(deployment: Deployment & { readonly host: Host }): readonly Declared[] {
  const { use, params, host } = deployment;
  const { sshClient, pythonVenv } = distributionOf(host).packages;
  const packages = [
    ...(params.git === undefined ? [] : ['git', 'ca-certificates']),
    ...(params.git?.ssh === undefined ? [] : sshClient),
    ...(params.requirements === undefined ? [] : pythonVenv),
  ];
  return [
    ...[...new Set([...packages, ...params.packages])].map((name) => pkg(name)),
    user(use, { system: true, home: dataOf(use) }),
    reclaimData(`${use}.service`, use, [dataOf(use)]),
    directory(dataOf(use), { owner: use, group: use, mode: 0o750 }),
    directory(rootOf(use)),
    file(`${rootOf(use)}/.rolecall`, { content: 'The app role of Rolecall manages this directory.\n', ...KEPT }),
    directory(`${rootOf(use)}/releases`),
    directory('/usr/local/lib/rolecall'),
    file(PROGRAM, { content: PROGRAM_TEXT, mode: 0o755 }),
    ...sshResources(deployment),
    ...codeResources(deployment),
    ...buildResources(deployment),
  ];
}
