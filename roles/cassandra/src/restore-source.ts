import { act, type Declared, type Host, type Step } from '@rolecall/roles';
import type { Overrides } from './params.ts';
import { MAY_RESTORE_PROGRAM } from './program-texts.ts';
import type { Context } from './recipes.ts';
import { seriesOf } from './versions.ts';

/** The parts of a restore or drill that depend on where the backup is stored. */
export interface RestoreSource {
  /** Holds the backup's manifests on each host. */
  readonly directory: string;
  /** Unlike preconditions, these steps also run if the recipe is resumed with another backup. */
  checkSteps(host: Host, number: number): readonly Step[];
  readonly overrides: Overrides;
  /** The file with the schema, and its checksum if the controller has it. */
  readonly seal: { readonly path: string; readonly sha256?: string };
  readonly importSteps: readonly Step[];
  /** These run before compaction can purge tombstones. */
  readonly repairSteps: readonly Step[];
  /** The command with which a drill reads every partition. */
  readonly prove: readonly string[];
}

export function mayRestore({ use, params }: Context, seal: string, parts: readonly string[]): Declared<'command'> {
  const series = seriesOf(params);
  return act.command(['sh', '-c', MAY_RESTORE_PROGRAM, 'may-restore', seal, ...parts], {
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
}
