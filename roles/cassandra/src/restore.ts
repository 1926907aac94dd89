import { act, ask, type Host, type Members, type Recipe, type Step, type StoredBackup, step } from '@rolecall/roles';
import { firstOf, QUICK_DEADLINE, TRANSFER_DEADLINE } from './backup.ts';
import type { Overrides } from './params.ts';
import { COUNTS, INCOMING, MEASURED, MEMBER } from './paths.ts';
import { backupTask } from './programs.ts';
import { type Context, clusterHealthCheck, finish, hasJava } from './recipes.ts';
import { fromController } from './restore-controller.ts';
import { fromRepository } from './restore-repository.ts';
import type { RestoreSource } from './restore-source.ts';

type RestoreContext = Context & Members & { readonly stored?: StoredBackup | undefined };

const sourceOf = (context: RestoreContext, isDrill: boolean): RestoreSource =>
  context.stored === undefined ? fromController(context, isDrill) : fromRepository(context, context.stored, isDrill);

const isEmpty = (host: Host, number: number): Step =>
  step.require(`empty-${number}`, `${host.name} has no data`, {
    on: host,
    ask: ask.file(MEMBER, {
      absent: 'holds',
      until: () => `${MEMBER} exists: move the data elsewhere, and leave links and mount points in place`,
    }),
  });

/** In a drill, replication is capped at the number of hosts. */
function createSchema({ members, use }: RestoreContext, { seal }: RestoreSource, isDrill: boolean): Step {
  const copiesOption = isDrill ? [`--copies=${members.length}`] : [];
  const fetches = seal.sha256 === undefined ? [] : [seal.sha256];
  return step.run('schema', 'create the schema', {
    on: firstOf(members, use),
    run: [
      ...fetches.map((sha256) => act.fetch(sha256, seal.path)),
      act.command(backupTask('schema', ...copiesOption, seal.path), { deadline: QUICK_DEADLINE }),
    ],
    fetches,
  });
}

/** Creates an empty cluster as usual, creates the schema, and imports the backup. */
function recreateCluster(context: RestoreContext, source: RestoreSource, isDrill: boolean): readonly Step[] {
  const { members, use } = context;
  const noReturn = `${use} is recreated: everything written after the backup is lost`;
  return [
    ...members.map((host, index) => isEmpty(host, index + 1)),
    ...members.map((host, index) => hasJava(host, context, `java-${index + 1}`)),
    ...members.flatMap((host, index) => source.checkSteps(host, index + 1)),
    step.apply(`recreate ${use} as an empty cluster`, members, {
      params: { restoring: true, ...source.overrides } satisfies Overrides,
      ...(isDrill ? {} : { noReturn }),
    }),
    ...members.map((host, index) =>
      step.run(`begin-${index + 1}`, `mark the data on ${host.name} as incomplete`, {
        on: host,
        run: [act.command(backupTask('begin-restore'))],
      }),
    ),
    createSchema(context, source, isDrill),
    step.wait('agreed', `all ${members.length} members are up and agree on the restored schema`, {
      ...clusterHealthCheck(members, members.length),
      deadline: QUICK_DEADLINE,
    }),
    ...source.importSteps,
    ...members.map((host, index) =>
      step.run(`compare-${index + 1}`, `compare the data on ${host.name} with the backup's counts`, {
        on: host,
        run: [act.command([COUNTS, 'compare', source.directory], { deadline: QUICK_DEADLINE })],
      }),
    ),
    ...source.repairSteps,
    ...members.map((host, index) =>
      step.run(`settle-${index + 1}`, `keep only the restored data that ${host.name} owns`, {
        on: host,
        run: [
          act.command(backupTask('settle'), { deadline: TRANSFER_DEADLINE }),
          // A drill still needs the manifests, and removes them at its end.
          ...(isDrill ? [] : [act.command(['rm', '-rf', source.directory])]),
        ],
      }),
    ),
  ];
}

export function restore(context: RestoreContext): Recipe {
  const restoring = recreateCluster(context, sourceOf(context, false), false);
  return { steps: [...restoring, ...finish(context.members)] };
}

/** Restores onto disposable hosts, then queries all replicas for every partition in the backup. */
export function drill(context: RestoreContext): Recipe {
  const { members } = context;
  const source = sourceOf(context, true);
  const verify = step.run('prove', 'read every partition in the backup from all replicas', {
    on: firstOf(members, context.use),
    run: [act.command(source.prove, { deadline: TRANSFER_DEADLINE })],
  });
  return {
    steps: [...recreateCluster(context, source, true), verify],
    finally: members.map((host, index) =>
      step.run(`tidy-${index + 1}`, `remove the backup files from ${host.name}`, {
        on: host,
        run: [act.command(['rm', '-rf', INCOMING, MEASURED, source.directory])],
      }),
    ),
  };
}
