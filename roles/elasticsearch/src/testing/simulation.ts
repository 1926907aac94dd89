import { basename, dirname } from 'node:path';
import type { Completed } from '@rolecall/roles/program';
import { type Attempt, type Outcome, type Simulation, simulate, sweepFaults } from '@rolecall/roles/sweep';
import { openSession } from '../host/session.ts';
import type { NodeSettings } from '../host/settings.ts';
import { type SnapshotSession, withRetries } from '../host/snapshots/api.ts';
import { CONFIG } from '../paths.ts';
import { respond } from './fake-cluster/server.ts';
import { FakeCluster } from './fake-cluster/state.ts';

export const SETTINGS: NodeSettings = {
  name: 'es-1',
  cluster: 'one',
  product: 'elasticsearch',
  url: 'es-1',
  peers: ['es-2', 'es-3'],
  recoveryMs: 120_000,
  movingMs: 120_000,
  absenceMs: 900_000,
  masters: 3,
  needsQuorum: false,
  hasMappingTypes: false,
  indexes: [],
};

/** A cluster, and the disk of the node es-1. */
export interface World extends Simulation {
  readonly cluster: FakeCluster;
}

export interface Scenario {
  readonly settings?: Partial<NodeSettings>;
  prepare?(world: World): void;
  run(session: SnapshotSession, world: World): Promise<unknown>;
}

function runCommand({ files }: World, [program = '', ...args]: readonly string[]): Partial<Completed> {
  const [first = '', last = ''] = [args[0], args.at(-1)];
  switch (basename(program)) {
    case 'head':
      return { stdout: files.get(last)?.slice(0, Number(args[1])) ?? '' };
    case 'ls':
      return { stdout: [...files.keys()].flatMap((path) => (dirname(path) === last ? basename(path) : [])).join('\n') };
    case 'mv':
      files.set(last, files.get(first) ?? '').delete(first);
      return {};
    case 'rolecall-data-elasticsearch': {
      const [, directory, keep, ...backups] = args;
      const expired = backups
        .slice(0, -Number(keep))
        .filter((name) => !files.has(`${directory}/.manifests/${name}.held`));
      return { stdout: expired.join('\n') };
    }
    default:
      return {};
  }
}

function sessionIn(world: World, attempt: Attempt, settings: Partial<NodeSettings> = {}): SnapshotSession {
  const context = attempt.context({
    settings: { ...SETTINGS, ...settings },
    commands: (argv) => runCommand(world, argv),
  });
  const session = openSession(context, (request) => {
    const effect = () => respond(world.cluster, request, world.files.get(`${CONFIG}/users`));
    return attempt.call(request.origin, `${request.method} ${request.path}`, effect, request.timeoutMs);
  });
  return withRetries(session);
}

const procedureOf = ({ settings, prepare, run }: Scenario) => ({
  setup(simulation: Simulation): World {
    const world = { ...simulation, cluster: new FakeCluster(() => simulation.clock.now()) };
    prepare?.(world);
    return world;
  },
  run: (world: World, attempt: Attempt) => run(sessionIn(world, attempt, settings), world),
});

export const runScenario = (scenario: Scenario) => simulate(procedureOf(scenario));

interface Invariants {
  /** Holds however a run has ended. */
  always?(world: World, outcome: Outcome): void;
  /** Holds at the moment when a run succeeds, and still after its delayed requests have arrived. */
  onSuccess(world: World): void;
}

export function sweepScenario({ always, onSuccess, ...scenario }: Scenario & Invariants) {
  const run: Scenario['run'] = async (session, world) => {
    if ((await scenario.run(session, world)) === false) return false;
    return onSuccess(world);
  };
  return sweepFaults({
    ...procedureOf({ ...scenario, run }),
    check(world, outcome) {
      always?.(world, outcome);
      if (outcome.status === 'succeeded') onSuccess(world);
    },
  });
}
