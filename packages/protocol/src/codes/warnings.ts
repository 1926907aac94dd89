import { BACKUP_WARNINGS } from './warnings/backups.ts';
import { COMMAND_WARNINGS } from './warnings/commands.ts';
import { DATABASE_WARNINGS } from './warnings/databases.ts';
import { GENERAL_WARNINGS } from './warnings/general.ts';
import { KUBERNETES_WARNINGS } from './warnings/kubernetes.ts';
import { PLAN_WARNINGS } from './warnings/plans.ts';
import { PREFLIGHT_WARNINGS } from './warnings/preflight.ts';
import { RESOURCE_WARNINGS } from './warnings/resources.ts';
import { SERVICE_WARNINGS } from './warnings/services.ts';
import { STORE_WARNINGS } from './warnings/stores.ts';

/** Every warning and note by code. A released code keeps its meaning, because sites accept warnings by code. */
export const WARNINGS = {
  ...GENERAL_WARNINGS,
  ...PLAN_WARNINGS,
  ...PREFLIGHT_WARNINGS,
  ...RESOURCE_WARNINGS,
  ...BACKUP_WARNINGS,
  ...DATABASE_WARNINGS,
  ...STORE_WARNINGS,
  ...SERVICE_WARNINGS,
  ...KUBERNETES_WARNINGS,
  ...COMMAND_WARNINGS,
};

export type WarningCode = keyof typeof WARNINGS;
