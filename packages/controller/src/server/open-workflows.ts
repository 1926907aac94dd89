import type { AllHandlers, Parts } from '../api/parts.ts';
import type { CiRules } from '../auth/oidc/ci.ts';
import { BackupCatalog } from '../backup-catalog/catalog.ts';
import type { Handler } from '../contract/handler.ts';
import type { Integrations } from '../contract/integrations.ts';
import { isDiskFullError } from '../disk-full.ts';
import { LiveDrift } from '../run/drift/live.ts';
import { addressNotices } from '../run/notify/address-notices.ts';
import { destinationOf } from '../run/notify/endpoints.ts';
import { sendToProgram } from '../run/notify/notify.ts';
import { Outbox } from '../run/notify/outbox.ts';
import { backfillResults } from '../store/runs/run-backfill.ts';
import { BackupMonitor } from '../workflow/backups/monitor.ts';
import type { WorkflowDeps } from '../workflow/deps.ts';
import { Follower } from '../workflow/git/follower.ts';
import { startControllerBackups } from '../workflow/recovery/when-due.ts';
import { beginRecordingDeliveries, rotationHandlers } from '../workflow/rotation/rotator.ts';
import { scheduleHandlers } from '../workflow/schedules/scheduler.ts';
import { startWorkflows } from '../workflow/workflows.ts';
import { workflowRoutes } from './workflow-routes.ts';

interface Options {
  readonly integrations: Integrations;
  readonly ci: CiRules;
  readonly notify?: string;
  readonly driftEveryMs?: number;
  readonly now?: () => number;
}

function ignoreFullDisk(error: unknown): void {
  if (!isDiskFullError(error)) throw error;
}

/** Wires up notifications, followed sites, schedules and rotations. They call the API, so `start` needs all handlers. */
export function openWorkflows(
  parts: Parts,
  { planning, siteOf, stateOf }: Pick<WorkflowDeps, 'stateOf' | 'planning' | 'siteOf'>,
  { integrations, ci, notify: program, driftEveryMs, now = Date.now }: Options,
) {
  const destinations = integrations.notifications.map(destinationOf);
  // A program that exits with an error may already have had its effect.
  if (program !== undefined)
    destinations.push({
      name: '--notify',
      retries: false,
      send: ({ notice }, signal) => sendToProgram(program, notice, signal),
    });
  const outbox = new Outbox(parts.database, destinations, parts.log);
  const methods = {} as AllHandlers;
  const deps: WorkflowDeps = {
    ...parts,
    planning,
    siteOf,
    stateOf,
    integrations,
    outbox,
    notify: outbox.notify,
    methods,
  };
  const backups = new BackupCatalog(planning, now);
  const backupMonitor = new BackupMonitor(deps, backups);
  const follower = new Follower(deps);
  return {
    notify: outbox.notify,
    handlers: { ...follower.handlers, ...backups.handlers, ...scheduleHandlers(deps, now), ...rotationHandlers(deps) },
    /** Wraps the handler, so that a commit is not approved after its branch has moved on. */
    withFreshBranch:
      (approve: Handler<'approvals.approve'>): Handler<'approvals.approve'> =>
      async (request, caller) => {
        await follower.refreshBeforeApproval(request.plan, caller.signal);
        return approve(request, caller);
      },
    protectBackupKey: backups.protectKey,
    routes: workflowRoutes(follower, ci),
    async start(handlers: AllHandlers, opened: AsyncDisposableStack): Promise<void> {
      Object.assign(methods, handlers);
      await beginRecordingDeliveries(deps).catch(ignoreFullDisk);
      await backfillResults(parts.database).catch(ignoreFullDisk);
      // There are no destinations, so this discards the notices of earlier commands.
      if (parts.standalone) return addressNotices(parts.database, outbox).catch(ignoreFullDisk);
      opened.defer(outbox.start(parts.seams?.repeat));
      opened.defer(startControllerBackups(parts));
      opened.adopt(new LiveDrift({ ...deps, services: parts }), (liveDrift) => liveDrift.stop());
      opened.defer(
        startWorkflows(deps, { follower, backupMonitor, driftEveryMs, notifies: destinations.length > 0, now }),
      );
    },
  };
}
