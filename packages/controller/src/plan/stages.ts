import type { Declared, JsonObject, Stage } from '@rolecall/protocol';
import { type StoredCatalog, storeCatalog } from './catalog.ts';
import type { PlanDeps } from './deps.ts';
import { actsOfAll } from './patch/acts.ts';
import type { Prepared, PreparedInstance } from './prepared.ts';

/**
 * What is done around the change of an instance, as a catalog of its own: what is brought to its host before, what gets it out of service, or
 * back. Nothing where its role has nothing to do there.
 */
export async function stageCatalog(
  { services }: PlanDeps,
  prepared: Prepared,
  { instance, host, context, parts, catalog, carries, evaluator = prepared.evaluator }: PreparedInstance,
  stage: Exclude<Stage, 'converge' | 'job'>,
  allowDowntime = false,
): Promise<StoredCatalog | null> {
  if (carries !== undefined && stage !== 'stage') {
    const all = await actsOfAll(carries, stage);
    return all.length === 0
      ? null
      : storeCatalog(services, { host, instance }, allowDowntime ? all.map(withOverride) : all);
  }
  if (context === null || !parts.includes(stage)) return null;
  const acts = await evaluator.ask({ call: stage, ...context, host });
  // An instance whose host has nothing to be staged is staged all the same: others wait for it.
  if (stage === 'stage') return storeCatalog(services, { host, instance, prepares: catalog }, acts);
  return acts.length === 0
    ? null
    : storeCatalog(services, { host, instance }, allowDowntime ? acts.map(withOverride) : acts);
}

/** Tells a role's own availability checks that the operator passed `--allow-downtime`. */
function withOverride(act: Declared): Declared {
  if (act.kind !== 'command') return act;
  const environment = { ...(act.params.environment as JsonObject | undefined), ROLECALL_ALLOW_DOWNTIME: '1' };
  return { ...act, params: { ...act.params, environment } };
}
