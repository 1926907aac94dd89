import type { Declared, JsonObject, Stage } from '@rolecall/protocol';
import { type StoredCatalog, storeCatalog } from '../catalog/catalog.ts';
import type { PlanDeps } from '../deps.ts';
import { type Drainable, hostDrainActions } from '../patch/drain-actions.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';

type StageTarget = Omit<PreparedInstance, 'carries'> & { readonly carries?: readonly Drainable[] };

/**
 * Stores the catalog for a stage that surrounds an instance's change: staging, draining or undraining. Returns null if
 * the role has nothing to do in that stage.
 */
export async function stageCatalog(
  { services }: PlanDeps,
  prepared: Prepared,
  { instance, host, context, parts, catalog, carries, evaluator = prepared.evaluator }: StageTarget,
  stage: Exclude<Stage, 'prepare' | 'converge' | 'job'>,
  allowDowntime = false,
): Promise<StoredCatalog | null> {
  if (carries !== undefined && stage !== 'stage') {
    const all = await hostDrainActions(carries, stage);
    return all.length === 0
      ? null
      : await storeCatalog(services, { host, instance }, allowDowntime ? all.map(withOverride) : all);
  }
  if (context === null || !parts.includes(stage)) return null;
  const actions = await evaluator.ask({ call: stage, ...context, host });
  // Staging runs even with no actions, because other instances wait for it.
  if (stage === 'stage') return storeCatalog(services, { host, instance, prepares: catalog }, actions);
  return actions.length === 0
    ? null
    : await storeCatalog(services, { host, instance }, allowDowntime ? actions.map(withOverride) : actions);
}

/** Tells a role's own availability checks that the operator passed `--allow-downtime`. */
function withOverride(action: Declared): Declared {
  if (action.kind !== 'command') return action;
  const environment = { ...(action.params.environment as JsonObject | undefined), ROLECALL_ALLOW_DOWNTIME: '1' };
  return { ...action, params: { ...action.params, environment } };
}
