import { act, type Host, type Members, type StoredBackup, step } from '@rolecall/roles';
import { QUICK_DEADLINE, sealOf, TRANSFER_DEADLINE } from './backup.ts';
import { ADMIN, manifestsOf } from './paths.ts';
import { FETCH_MANIFESTS_PROGRAM } from './program-texts.ts';
import { backupTask } from './programs.ts';
import { rackOf } from './racks.ts';
import type { Context } from './recipes.ts';
import { mayRestore, type RestoreSource } from './restore-source.ts';

/** Describes the new ring in the order in which fetch-manifests.sh lists the old one, so that racks stay together. */
export function placeInRing({ members, params }: Pick<Context & Members, 'members' | 'params'>, host: Host) {
  const ring = members
    .map((member) => ({ name: member.name, rack: rackOf(member, params) }))
    .map((member, _, all) => ({ ...member, size: all.filter(({ rack }) => rack === member.rack).length }))
    .sort((a, b) => a.size - b.size || (`${a.rack} ${a.name}` < `${b.rack} ${b.name}` ? -1 : 1));
  return {
    shape: ring.map(({ size }) => `${size} ${params.tokens}`).join(),
    position: `${ring.findIndex(({ name }) => name === host.name) + 1}`,
  };
}

/** A ring of the same shape takes over the old tokens. A drill never does, so that it imports and checks every part. */
export function fromRepository(context: Context & Members, stored: StoredBackup, isDrill: boolean): RestoreSource {
  const { members, params, use } = context;
  const directory = manifestsOf(stored.id);
  const seal = `${directory}/${sealOf(use)}`;
  const backup = [stored.program, stored.id, ...stored.members];
  const argv = (task: string): readonly string[] => [ADMIN, 'restore', task, ...backup];
  const run = (task: string) => [act.command(argv(task), { name: task, deadline: TRANSFER_DEADLINE })];
  const keyspaces = Object.entries(params.keyspaces)
    .map(([name, { replication }]) => `${name}:${params.datacenter}=${replication}`)
    .join();
  const fetchManifests = (host: Host) =>
    act.command(['sh', '-c', FETCH_MANIFESTS_PROGRAM, 'fetch-manifests', seal, ...backup], {
      name: 'download the manifests and the schema',
      environment: {
        partitioner: params.partitioner,
        keyspaces,
        ...(isDrill ? { shape: 'none' } : placeInRing(context, host)),
      },
      deadline: QUICK_DEADLINE,
    });
  return {
    directory,
    checkSteps: (host, number) => [
      step.run(`check-${number}`, `check that ${host.name} can take the backup`, {
        on: host,
        run: [fetchManifests(host), mayRestore(context, seal, [])],
      }),
    ],
    overrides: { tokensFile: `${directory}/tokens` },
    seal: { path: seal },
    importSteps: [
      // This may restart the member, so it cannot be part of the concurrent imports.
      ...step.each('mode', "switch to the backup's storage mode", {
        on: members,
        run: () => [act.command(backupTask('adopt-mode', seal), { deadline: TRANSFER_DEADLINE })],
      }),
      ...step.each('import', 'download and import the data', {
        on: members,
        batch: members.length,
        run: (host) => run(isDrill && host === members[0] ? 'measure-and-import' : 'import'),
      }),
    ],
    repairSteps:
      isDrill || members.length === 1 || members.length !== stored.members.length
        ? []
        : step.each('repair', 'repair differences between replicas', { on: members, run: () => run('repair') }),
    prove: argv('prove'),
  };
}
