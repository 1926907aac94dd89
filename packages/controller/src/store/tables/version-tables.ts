import type { InstanceId, RunId, Sha256 } from '@rolecall/protocol';

/** The tables that record the deployed versions. */
export interface VersionTables {
  site_version: {
    site: string;
    version: number;
    code: Sha256;
    run: RunId;
    trusted_run: RunId;
    succeeded: 0 | 1;
    rolled_back: 0 | 1;
  };
  desired_version: {
    site: string;
    version: number | null;
    run: RunId | null;
    term: number;
    action: 'apply' | 'rollback' | 'destroy';
    baselines: string;
  };
  deployment: {
    run: RunId;
    site: string;
    term: number;
    version: number | null;
    bundle: Sha256;
    source_run: RunId;
    desired_before: string;
    undoes: RunId | null;
  };
  instance_version: { site: string; instance: InstanceId; deployment: RunId; version: number; previous: number | null };
  instance_change: {
    run: RunId;
    instance: InstanceId;
    deployment_before: RunId | null;
    catalog_before: Sha256 | null;
    previous_before: number | null;
    state: 'unchanged' | 'changed' | 'undone';
  };
}
