import {
  type Asked,
  act,
  ask,
  assert,
  type Declared,
  defineRole,
  diagnostic,
  type HostContext,
  type Job,
  job,
  programText,
} from '@rolecall/roles';
import { allowLinkedData, data } from './data.ts';
import { decide, type Found, isCommitId } from './decide.ts';
import { type Params, params } from './params.ts';
import { dataOf, MARK, releasePath, searchPath, sshCommand } from './paths.ts';
import { type Deployment, releaseResources } from './release.ts';
import { environmentOf, serverResources } from './server.ts';

const INSPECT = programText(new URL('./inspect.sh', import.meta.url));

function inspect({ use, params: { git } }: HostContext<Params>): Asked<Found> {
  const remote =
    git === undefined || isCommitId(git.ref) ? [] : [git.repository, git.ref, git.ssh ? sshCommand(use) : ''];
  return ask.command(['sh', '-c', INSPECT, 'inspect', use, MARK, ...remote], {
    ...{ reads: 'everything', timeoutMs: 30_000 },
    parse: ({ stdout }): Found => stdout.split('\n').map((line) => line.split(' ')),
  });
}

function stage(context: HostContext<Params> & Deployment): readonly Declared[] {
  if (context.decided.inspected.includes(context.host.name)) return releaseResources(context);
  const hint = 'The host did not respond during planning. Apply again.';
  return [assert(`${context.use} was inspected during planning`, { command: ['false'], hint })];
}

function jobs(deployment: Deployment): readonly Job[] {
  const {
    use,
    params: { migrate },
    decided: { release, version },
  } = deployment;
  if (migrate === undefined) return [];
  const directory = releasePath(use, release);
  const environment = { PATH: searchPath(directory), HOME: dataOf(use), ...environmentOf(deployment) };
  const options = { name: migrate.command.join(' ').slice(0, 200), user: use, directory, environment };
  const run = [act.command(['env', ...migrate.command], { ...options, deadline: migrate.timeout })];
  return [job('migrate', { key: migrate.key ?? version, beforeRollout: true, lock: 'schema', run })];
}

function probe({ use, params: { port, health, healthHeaders, socket } }: Deployment): Asked<unknown> {
  if (health !== undefined)
    return ask.http(`http://127.0.0.1:${port}${health}`, healthHeaders && { headers: healthHeaders });
  // systemd's socket accepts connections even if the server is down.
  return port === undefined || socket ? ask.unit(`${use}.service`) : ask.tcp(port);
}

/** Deploys your own application into release directories, and runs it as a service with the name of the use. */
export const app = defineRole({
  name: 'app',
  selfContained: true,
  needs: { families: { debian: 'tested', rhel: 'tested' } },
  params,
  cluster: { maxUnavailable: 1 },
  observe: { setup: inspect },
  whenBlank: () => ({ setup: [] }),
  decide: ({ use, params: options, answers, appliedOn, repeats }) =>
    decide(use, options, answers.setup, { isNew: appliedOn.length === 0, repeats }),
  data,
  // Only a migration rules out a rollback.
  storesData: false,
  stage,
  jobs,
  resources: (context) => [...stage(context), ...allowLinkedData(context), ...serverResources(context)],
  warnings: ({ host, decided }) =>
    (decided.held?.[host.name] ?? []).map((path) =>
      diagnostic('release_not_pruned', `files were written in ${path} after it started, so it is never pruned`),
    ),
  probe,
  outputs: ({ params: { port }, host: { address } }) => ({ address, port: port ?? 0 }),
});
