import { act, ask, type Host, type Members, type Recipe, RoleError, type Step, step } from '@rolecall/roles';
import { firstOf, QUICK_DEADLINE, sealOf, TRANSFER_DEADLINE } from './backup.ts';
import type { Overrides } from './params.ts';
import { INCOMING, MEASURED, MEMBER } from './paths.ts';
import { backupTask, proveTask } from './programs.ts';
import { type Context, clusterHealthCheck, finish, hasJava } from './recipes.ts';

/** A step can have 64 actions, and a drill needs four for each part. */
const PARTS_PER_STEP = 16;

/** Each part gets its own path, because the commands in a step must have distinct names. */
const incoming = (name: string): string => `${INCOMING}/${name}`;

interface Part {
  readonly name: string;
  readonly sha256: string;
}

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
    ask: ask.file(MEMBER, { absent: 'holds', until: () => `${MEMBER} exists: move the data elsewhere` }),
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
  Array.from({ length: Math.ceil(parts.length / PARTS_PER_STEP) }, (_, chunk) => {
    const batch = parts.slice(chunk * PARTS_PER_STEP, (chunk + 1) * PARTS_PER_STEP);
    return step.run(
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
    );
  });

/** The inputs for recreating a cluster from a backup. */
interface RestoreInputs {
  readonly first: Host;
  readonly parts: readonly Part[];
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
  return { first: firstOf(members, use), parts: partsIn(given, use), from };
}

const createSchema = (use: string, members: readonly Host[], { first, from, parts, isDrill }: RestoreInputs): Step => {
  const names = parts.map(({ name }) => name);
  const copiesOption = isDrill ? [`--copies=${members.length}`] : [];
  return step.run('schema', 'create the schema', {
    on: first,
    run: [
      act.fetch(from, incoming(sealOf(use))),
      act.command(backupTask('schema', ...copiesOption, incoming(sealOf(use)), ...names), { deadline: QUICK_DEADLINE }),
    ],
    fetches: [from],
  });
};

/** Creates an empty cluster as usual, creates the schema, and imports the backups of all former members. */
function recreateCluster(context: Context & Members, inputs: RestoreInputs): readonly Step[] {
  const { members, use } = context;
  const { first, parts, noReturn, isDrill } = inputs;
  return [
    ...members.map((host, index) => isEmpty(host, index + 1)),
    ...members.map((host, index) => hasJava(host, context, `java-${index + 1}`)),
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
      step.run(`settle-${index + 1}`, `keep only the restored data that ${host.name} owns`, {
        on: host,
        run: [act.command(backupTask('settle'), { deadline: TRANSFER_DEADLINE })],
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
        run: [act.command(['rm', '-rf', INCOMING, MEASURED])],
      }),
    ),
  };
}
