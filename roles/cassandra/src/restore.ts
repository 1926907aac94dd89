import { act, ask, type Host, type Members, type Recipe, RoleError, type Step, step } from '@rolecall/roles';
import { firstOf, QUICK_DEADLINE, sealOf, TRANSFER_DEADLINE } from './backup.ts';
import type { Overrides } from './params.ts';
import { COUNTS, INCOMING, MEASURED, MEMBER, manifestsOf } from './paths.ts';
import { MAY_RESTORE_PROGRAM } from './program-texts.ts';
import { backupTask, proveTask } from './programs.ts';
import { type Context, clusterHealthCheck, finish, hasJava } from './recipes.ts';
import { seriesOf } from './versions.ts';

/** A step can have 64 actions, and a drill needs four for each part. */
const PARTS_PER_STEP = 16;

/** Each part gets its own path, because the commands in a step must have distinct names. */
const incoming = (name: string): string => `${INCOMING}/${name}`;

interface Part {
  readonly name: string;
  readonly sha256: string;
}

const inBatches = (parts: readonly Part[]): readonly (readonly Part[])[] =>
  Array.from({ length: Math.ceil(parts.length / PARTS_PER_STEP) }, (_, index) =>
    parts.slice(index * PARTS_PER_STEP, (index + 1) * PARTS_PER_STEP),
  );

/** Parses the `part-N=NAME=CHECKSUM` entries that the CLI collects for the backup named by `--from`. */
function partsIn(given: Context['given'], use: string): readonly Part[] {
  const parts = Object.entries(given)
    .filter(([key]) => key.startsWith('part-'))
    .map(([key, text]) => {
      const [, name, sha256] = /^([A-Za-z0-9][\w.+~-]*)=([0-9a-f]{64})$/.exec(text) ?? [];
      if (name !== undefined && sha256 !== undefined) return { name, sha256 };
      throw new RoleError('bad_params', `invalid ${key} "${text}": expected NAME=CHECKSUM`);
    })
    .toSorted((left, right) => (left.name < right.name ? -1 : 1));
  if (parts.some(({ name }) => name === sealOf(use))) {
    throw new RoleError(
      'bad_params',
      `--from refers to a single member's part of the backup: use --from ${sealOf(use)}`,
    );
  }
  if (parts.length > 0) return parts;
  throw new RoleError(
    'bad_params',
    `no backup parts are stored with the artifact given in --from: use --from ${sealOf(use)}`,
  );
}

const isEmpty = (host: Host, number: number): Step =>
  step.require(`empty-${number}`, `${host.name} has no data`, {
    on: host,
    ask: ask.file(MEMBER, {
      absent: 'holds',
      until: () => `${MEMBER} exists: move the data elsewhere, and leave links and mount points in place`,
    }),
  });

/** sstabledump reads only the formats that the member's storage mode allows. */
const measureActions = (file: string): readonly ReturnType<typeof act.command>[] =>
  [backupTask('adopt-mode', file), proveTask('measure', file)].map((task) =>
    act.command(task, { deadline: TRANSFER_DEADLINE }),
  );

/**
 * Imports all parts on one member, in batches. If `measures` is set, each part is measured first for later
 * verification.
 */
const importSteps = (host: Host, number: number, parts: readonly Part[], measures: boolean): readonly Step[] =>
  inBatches(parts).map((batch, chunk) =>
    step.run(
      `take-in-${number}-${chunk + 1}`,
      `import ${batch.map(({ name }) => name).join(', ')} on ${host.name}`.slice(0, 300),
      {
        on: host,
        run: batch.flatMap(({ name, sha256 }) => [
          act.fetch(sha256, incoming(name), { deadline: TRANSFER_DEADLINE }),
          ...(measures ? measureActions(incoming(name)) : []),
          act.command(backupTask('take-in', incoming(name)), { deadline: TRANSFER_DEADLINE }),
        ]),
        fetches: batch.map(({ sha256 }) => sha256),
      },
    ),
  );

/** The inputs for recreating a cluster from a backup. */
interface RestoreInputs {
  readonly first: Host;
  readonly parts: readonly Part[];
  /** One for each backed-up member. Backups by Rolecall 0.2.0 have none. */
  readonly manifests: readonly Part[];
  readonly from: string;
  readonly noReturn?: string;
  /** Whether the hosts are disposable. Replication is then capped at their number. */
  readonly isDrill: boolean;
}

function restoreInputs({ members, given, use }: Context & Members): Omit<RestoreInputs, 'isDrill'> {
  const from = /^[0-9a-f]{64}$/.exec(given.from ?? '')?.[0];
  if (from === undefined)
    throw new RoleError(
      'bad_params',
      `specify the backup to restore ${use} from: --from ${sealOf(use)}, or a checksum`,
    );
  const all = partsIn(given, use);
  const manifests = all.filter(({ name }) => name.endsWith('.manifest'));
  return { first: firstOf(members, use), parts: all.filter((part) => !manifests.includes(part)), manifests, from };
}

/** Unlike preconditions, these steps also run if the recipe is resumed with another backup. */
function checkSteps({ use, params }: Context, host: Host, number: number, inputs: RestoreInputs): readonly Step[] {
  const { from, parts, manifests } = inputs;
  const directory = manifestsOf(from);
  const series = seriesOf(params);
  const names = [...parts, ...manifests].map(({ name }) => name);
  const check = act.command(['sh', '-c', MAY_RESTORE_PROGRAM, 'may-restore', `${directory}/${sealOf(use)}`, ...names], {
    name: 'check the version, the space and the location',
    environment: {
      use,
      version: params.release.version,
      reads: [...series.upgradesFrom, series.name].join(','),
      datacenter: params.datacenter,
      data_dirs: params.directories.data.join(','),
      commitlog_dir: params.directories.commitlog,
    },
  });
  return inBatches([{ name: sealOf(use), sha256: from }, ...manifests]).map((batch, index, batches) =>
    step.run(`check-${number}-${index + 1}`, `check that ${host.name} can take the backup`, {
      on: host,
      run: [
        ...batch.map(({ name, sha256 }) => act.fetch(sha256, `${directory}/${name}`)),
        ...(index === batches.length - 1 ? [check] : []),
      ],
      fetches: batch.map(({ sha256 }) => sha256),
    }),
  );
}

const createSchema = (use: string, members: readonly Host[], { first, from, isDrill }: RestoreInputs): Step => {
  const copiesOption = isDrill ? [`--copies=${members.length}`] : [];
  return step.run('schema', 'create the schema', {
    on: first,
    run: [
      act.fetch(from, incoming(sealOf(use))),
      act.command(backupTask('schema', ...copiesOption, incoming(sealOf(use))), { deadline: QUICK_DEADLINE }),
    ],
    fetches: [from],
  });
};

/** Creates an empty cluster as usual, creates the schema, and imports the backups of all backed-up members. */
function recreateCluster(context: Context & Members, inputs: RestoreInputs): readonly Step[] {
  const { members, use } = context;
  const { first, from, parts, noReturn, isDrill } = inputs;
  return [
    ...members.map((host, index) => isEmpty(host, index + 1)),
    ...members.map((host, index) => hasJava(host, context, `java-${index + 1}`)),
    ...members.flatMap((host, index) => checkSteps(context, host, index + 1, inputs)),
    step.apply(`recreate ${use} as an empty cluster`, members, {
      params: { restoring: true } satisfies Overrides,
      ...(noReturn === undefined ? {} : { noReturn }),
    }),
    ...members.map((host, index) =>
      step.run(`begin-${index + 1}`, `mark the data on ${host.name} as incomplete`, {
        on: host,
        run: [act.command(backupTask('begin-restore'))],
      }),
    ),
    createSchema(use, members, inputs),
    step.wait('agreed', `all ${members.length} members are up and agree on the restored schema`, {
      ...clusterHealthCheck(members, members.length),
      deadline: QUICK_DEADLINE,
    }),
    ...members.flatMap((host, index) => importSteps(host, index + 1, parts, isDrill && host.name === first.name)),
    ...members.map((host, index) =>
      step.run(`compare-${index + 1}`, `compare the data on ${host.name} with the backup's counts`, {
        on: host,
        run: [act.command([COUNTS, 'compare', manifestsOf(from)], { deadline: QUICK_DEADLINE })],
      }),
    ),
    ...members.map((host, index) =>
      step.run(`settle-${index + 1}`, `keep only the restored data that ${host.name} owns`, {
        on: host,
        run: [
          act.command(backupTask('settle'), { deadline: TRANSFER_DEADLINE }),
          act.command(['rm', '-rf', manifestsOf(from)]),
        ],
      }),
    ),
  ];
}

export function restore(context: Context & Members): Recipe {
  const noReturn = `${context.use} is recreated: everything written after the backup is lost`;
  const restoring = recreateCluster(context, { ...restoreInputs(context), noReturn, isDrill: false });
  return { steps: [...restoring, ...finish(context.members)] };
}

/** Restores onto disposable hosts, then queries all replicas for every partition in the backup. */
export function drill(context: Context & Members): Recipe {
  const { members } = context;
  const inputs = restoreInputs(context);
  const names = inputs.parts.map(({ name }) => name);
  const verify = step.run('prove', 'read every partition in the backup from all replicas', {
    on: inputs.first,
    run: [act.command(proveTask('all', ...names), { deadline: TRANSFER_DEADLINE })],
  });
  return {
    steps: [...recreateCluster(context, { ...inputs, isDrill: true }), verify],
    finally: members.map((host, index) =>
      step.run(`tidy-${index + 1}`, `remove the backup files from ${host.name}`, {
        on: host,
        run: [act.command(['rm', '-rf', INCOMING, MEASURED, manifestsOf(inputs.from)])],
      }),
    ),
  };
}
