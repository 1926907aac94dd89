import type { InstanceId, RunId, RunRow } from '@rolecall/protocol';
import type { Generated } from 'kysely';

/** The columns of the tables that hold runs and their results. */
export interface RunTables {
  last_backup_run: { site: string; use: string; kind: 'backup' | 'drill'; run: RunId };
  unfinished_recipe: { run: RunId; ticket: RunId };
  run: {
    id: RunId;
    mode: RunRow['mode'];
    kind: RunRow['kind'];
    site: string;
    operator: string;
    started: number;
    finished: number | null;
    outcome: NonNullable<RunRow['outcome']> | null;
    drift_check: Generated<number>;
  };
  run_event: { run: RunId; seq: number; at: number; body: string };
  instance_failure: {
    site: string;
    work: 'deploy' | RunRow['kind'];
    instance: InstanceId;
    outcome: 'failed' | 'unknown' | 'unreachable' | 'incomplete';
    run: RunId;
    first_at: number;
    last_at: number;
  };
}
