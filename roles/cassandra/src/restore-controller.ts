import { act, type Host, type Members, RoleError, type Step, step } from '@rolecall/roles';
import { sealOf, TRANSFER_DEADLINE } from './backup.ts';
import { INCOMING, manifestsOf } from './paths.ts';
import { backupTask, proveTask } from './programs.ts';
import type { Context } from './recipes.ts';
import { mayRestore, type RestoreSource } from './restore-source.ts';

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

/** Every member imports all parts of a backup on the controller. */
export function fromController(context: Context & Members, isDrill: boolean): RestoreSource {
  const { members, given, use } = context;
  const from = /^[0-9a-f]{64}$/.exec(given.from ?? '')?.[0];
  if (from === undefined)
    throw new RoleError(
      'bad_params',
      `specify the backup to restore ${use} from: --from ${sealOf(use)}, or a checksum`,
    );
  const all = partsIn(given, use);
  // Backups by Rolecall 0.2.0 have no manifests.
  const manifests = all.filter(({ name }) => name.endsWith('.manifest'));
  const parts = all.filter((part) => !manifests.includes(part));
  const directory = manifestsOf(from);
  const names = [...parts, ...manifests].map(({ name }) => name);
  const check = mayRestore(context, `${directory}/${sealOf(use)}`, names);
  return {
    directory,
    checkSteps: (host, number) =>
      inBatches([{ name: sealOf(use), sha256: from }, ...manifests]).map((batch, index, batches) =>
        step.run(`check-${number}-${index + 1}`, `check that ${host.name} can take the backup`, {
          on: host,
          run: [
            ...batch.map(({ name, sha256 }) => act.fetch(sha256, `${directory}/${name}`)),
            ...(index === batches.length - 1 ? [check] : []),
          ],
          fetches: batch.map(({ sha256 }) => sha256),
        }),
      ),
    overrides: {},
    seal: { path: incoming(sealOf(use)), sha256: from },
    importSteps: members.flatMap((host, index) => importSteps(host, index + 1, parts, isDrill && index === 0)),
    repairSteps: [],
    prove: proveTask('all', ...parts.map(({ name }) => name)),
  };
}
