import type { Change, Fault, RunEventOf, Warning } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { warningAbout, withDefaultCode } from '@rolecall/protocol/diagnostic';
import { limitWarnings } from '@rolecall/protocol/limit-warnings';
import { sharedReasons } from '@rolecall/protocol/service-change';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { appliedCatalog } from '../../store/applied/applied.ts';
import { olderAgentWarnings } from '../conflicts/package-rules.ts';
import type { PlanDeps } from '../deps.ts';
import { readJob } from '../jobs/read-job.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';
import { UNAPPROVED, unknownRole } from '../scope/withheld.ts';
import { sealPlannedSecrets } from '../secrets/catalog-secrets.ts';
import { disturbanceOf } from './disturbance.ts';
import { planWithPackages } from './plan-with-packages.ts';
import { withoutProvided } from './prerequisites.ts';
import { siblingsOf } from './siblings.ts';
import { stageCatalog } from './stages.ts';

type Planned = RunEventOf<'planned'>;

/**
 * Has the agent compare an instance's catalog with its host. A failure becomes the instance's outcome and does not
 * abort the plan.
 */
export async function readInstance(
  deps: PlanDeps,
  prepared: Prepared,
  target: PreparedInstance,
  simulate = false,
): Promise<Planned> {
  const { services } = deps;
  const { instance, host, catalog } = target;
  if (target.job !== null) return readJob(deps, prepared, target, target.job);
  if (target.why?.code === UNAPPROVED) return unknownRole(prepared, target);
  if (catalog === null) return emptyResult(target, target.outcome ?? 'skipped', target.why);
  if (!services.hub.isLinked(host)) return emptyResult(target, 'unreachable', offlineError(target, services));
  try {
    const isUnapproved = services.unapproved?.covers(host) === true;
    const sealed = await sealPlannedSecrets(services, host, { catalog, secrets: target.secrets });
    const applied = await appliedCatalog(services.database, prepared.site.name, instance);
    const siblings = siblingsOf(prepared, target);
    const wanted = {
      instance,
      catalog,
      sealed,
      simulate,
      applied,
      siblings,
      ...(isUnapproved && { unapproved: true as const }),
    };
    const { changes, okCount, warnings, simulated, fault } = await planWithPackages(services, prepared, host, wanted);
    if (fault !== undefined)
      return { ...emptyResult(target, 'failed', fault), changes: [...changes], okCount, warnings: [...warnings] };
    const stops = changes.some((change) => disturbanceOf(change) === 'stops');
    const isRolling = sharedReasons(changes, target.togetherOn).length === 0;
    const drains = stops && isRolling && (await stageCatalog(deps, prepared, target, 'drain')) !== null;
    const outcome = changes.length === 0 ? 'ok' : 'changed';
    const found = {
      changes: [...changes],
      okCount,
      drains,
      simulated,
      warnings: limitWarnings([
        ...restartWarning(target, changes),
        ...olderAgentWarnings(services.hub.revisionOf(host), changes),
        ...(await withoutProvided(services, prepared, target, warnings)),
      ]),
    };
    return { event: 'planned', instance, outcome, ...found, fault: null };
  } catch (error) {
    if (!(error instanceof ControllerError)) throw error;
    const isOffline = error.code === 'unreachable' || error.code === 'no_answer';
    return emptyResult(target, isOffline ? 'unreachable' : 'failed', error.toFault());
  }
}

/** A role warns about the consequences of stopping a member by returning `restartWarning` from `decide`. */
function restartWarning({ context }: PreparedInstance, changes: readonly Change[]): readonly Warning[] {
  const sentence = context?.decided.restartWarning;
  const stop = changes.find((change) => disturbanceOf(change) === 'stops');
  if (typeof sentence !== 'string' || sentence === '' || stop === undefined) return [];
  return [warningAbout(stop, withDefaultCode('role_warning', sentence))];
}

const emptyResult = ({ instance }: PreparedInstance, outcome: Planned['outcome'], fault: Fault | null): Planned => ({
  event: 'planned',
  instance,
  outcome,
  changes: [],
  okCount: 0,
  drains: false,
  simulated: null,
  warnings: [],
  fault,
});

function offlineError({ host, gone }: PreparedInstance, { hub, standalone }: Services): Fault {
  const fault: Fault = { code: 'unreachable', message: whyOffline(hub, host) };
  const revoke = `controller ${standalone ? '--standalone ' : ''}hosts revoke ${host}`;
  if (gone)
    return { ...fault, hint: `bring it back online to finish the removal; if it no longer exists, run: ${revoke}` };
  // With --ssh, the CLI has already printed the cause.
  if (standalone) return fault;
  return { ...fault, hint: 'check its status with: controller hosts; on the host, run: journalctl -u rolecall-agent' };
}
