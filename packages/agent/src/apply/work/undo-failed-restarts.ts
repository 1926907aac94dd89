import { isDeepStrictEqual } from 'node:util';
import type { Catalog, Fault, ResourceId } from '@rolecall/protocol';
import { partsOfAssignment, resourceId } from '@rolecall/protocol/id-parts';
import type { Host } from '@rolecall/resources';
import { crashOf } from '@rolecall/resources/service-watch';
import { unitName } from '@rolecall/resources/unit-name';
import { messageOf } from '../../error.ts';
import { faultOf, redact } from '../../fault.ts';
import type { EffectRecord, Undoing } from '../../state/activity.ts';
import type { ActiveWork } from '../../state/work.ts';
import type { BoundResource } from '../engine/bound.ts';
import { whyNotUndo } from '../failed-restart/obstacles.ts';
import { filesOf, restoreFiles, startAgain, withoutTrace } from '../failed-restart/restore.ts';
import { changedLines } from '../side-effects/changed-lines.ts';
import type { Comparison, SideEffectCheck } from '../side-effects/side-effect-check.ts';
import { bindUndo } from '../snapshots/bind-undo.ts';
import type { SnapshotRecord } from '../snapshots/record.ts';
import { pastOf, type Task } from './bind-work.ts';
import type { WorkDeps } from './deps.ts';
import { withOwnCommands } from './own-commands.ts';

/** An assignment that has applied as many of its resources as it could. */
export interface WrittenWork {
  readonly work: ActiveWork;
  readonly effects: EffectRecord;
  readonly task: Task;
  readonly resources: readonly BoundResource[];
  readonly written: readonly BoundResource[];
  readonly host: Host;
  readonly hide: readonly string[];
  readonly parts: WorkDeps;
  readonly check: SideEffectCheck;
  snapshots(): Promise<readonly SnapshotRecord[]>;
  isCancelled(): boolean;
}

export interface UndoResult {
  readonly fault: Fault;
  readonly undone?: ResourceId[];
}

/** How long a service that has not reopened its ports is watched for a crash. After that, the role's probe judges it. */
const START_MS = 60_000;
/** How long it is watched if its ports cannot show that it is ready. */
const BLIND_START_MS = 5_000;

export const undoesFailedRestart = ({ resource: { kind, params }, instead }: BoundResource): boolean =>
  kind === 'service' && instead === undefined && Boolean(params.undoFailedRestart) && params.running !== false;

const runningBefore = ({ activity }: EffectRecord, { resource }: BoundResource) =>
  activity.services.find(({ stopsWith }) => stopsWith.includes(unitName(resource.key)));

const idOf = ({ resource: { kind, key } }: Pick<BoundResource, 'resource'>): ResourceId => resourceId(kind, key);

const withSentence = (fault: Fault, sentence: string): Fault => ({
  ...fault,
  message: `${fault.message.slice(0, 2_000).replace(/\.?$/, '.')} ${sentence.slice(0, 2_000)}`,
});

/** A later step only notices that the service is down. The service's own error has the cause. */
const withCrash = (failure: Fault, { code, message, lastLines }: Fault): Fault =>
  failure.code === code ? failure : { ...withSentence(failure, message), code, lastLines };

/** Whether the step that failed is the service, or the wait directly after it. */
const hasFailedStep = ({ index }: BoundResource, { effects: { failedAt }, resources }: WrittenWork): boolean =>
  failedAt === index || (failedAt === index + 1 && resources[failedAt]?.resource.kind === 'wait');

function isStarting(
  unit: string | undefined,
  { activity }: EffectRecord,
  { stopped, closed = [] }: Comparison,
  elapsedMs: number,
): boolean {
  if (stopped.some(({ name, detail }) => name === unit || detail === unit)) return true;
  const [ports = 0, missing = 0] = [activity.ports, closed].map(
    (all) => all.filter((port) => port.unit === unit).length,
  );
  if (ports > 0 && missing === ports) return true;
  return (ports === 0 || missing > 0) && elapsedMs < BLIND_START_MS;
}

/** Watches services until they have reopened their ports, and returns an error for each crash. */
async function watchStart(
  services: readonly BoundResource[],
  { check, effects, host, hide, isCancelled }: WrittenWork,
  limitMs: number,
): Promise<ReadonlyMap<BoundResource, Fault>> {
  const began = performance.now();
  const crashes = new Map<BoundResource, Fault>();
  if (services.length === 0) return crashes;
  async function findCrashes({ closed }: Comparison): Promise<boolean> {
    // Just after a boot, a service that is down may still be waiting for its turn.
    if (closed === undefined) return false;
    for (const service of services.filter((other) => !crashes.has(other))) {
      // If systemd does not respond, the check for side effects reports that.
      const error = await crashOf(host, service.resource.key, runningBefore(effects, service)?.invocation).catch(
        () => undefined,
      );
      if (error !== undefined) crashes.set(service, faultOf(error, hide));
    }
    return crashes.size > 0;
  }
  const areStarting = (found: Comparison): boolean =>
    services.some((service) =>
      isStarting(runningBefore(effects, service)?.name, effects, found, performance.now() - began),
    );
  await findCrashes(
    await check.poll(limitMs, async (found) => !isCancelled() && areStarting(found) && !(await findCrashes(found))),
  );
  return crashes;
}

async function previousCatalog({ task, parts }: WrittenWork): Promise<Catalog | undefined> {
  const applied = parts.journal.state.ledger.instances[task.catalog.instance]?.catalogs.at(-1);
  return applied && parts.catalogs.get(applied);
}

async function obstacleFor(service: BoundResource, context: WrittenWork): Promise<string | undefined> {
  const { work, task, effects, host, hide } = context;
  if (work.message.checks?.noUndo !== undefined) return work.message.checks.noUndo;
  const snapshots = await context.snapshots();
  const previous = await previousCatalog(context);
  const files = filesOf(service, snapshots, previous);
  const setting = service.resource.params.undoFailedRestart;
  const neighbour = context.written.find(
    (other) =>
      other.resource.kind === 'service' &&
      ![true, setting].some((safe) => isDeepStrictEqual(other.resource.params.undoFailedRestart, safe)) &&
      filesOf(other, files).length > 0,
  );
  if (neighbour !== undefined) return `${neighbour.resource.key} already uses the same files`;
  return whyNotUndo({
    service: service.resource,
    baseline: effects,
    written: [...snapshots, ...context.written].map(({ resource }) => resource),
    files: await Promise.all(files.map(async (file) => ({ ...file, ...(await changedLines(host, file)) }))),
    catalog: task.catalog,
    previous,
    secrets: hide,
  });
}

/** Returns undefined if every service has come back. */
async function decide(context: WrittenWork, failure: Fault | undefined): Promise<Undoing | undefined> {
  const services = context.written.filter(undoesFailedRestart);
  const watched = services.filter((service) => runningBefore(context.effects, service));
  const crashes = await watchStart(watched, context, failure === undefined ? START_MS : 0);
  // A service is written a second time after the removal of one of its files.
  const down = services
    .filter((service) => crashes.has(service) || hasFailedStep(service, context))
    .filter(({ resource }, at, all) => all.findIndex((other) => other.resource.key === resource.key) === at);
  const [crash] = crashes.values();
  let fault = failure && crash ? withCrash(failure, crash) : (failure ?? crash);
  if (fault === undefined || down.length === 0) return undefined;
  const safe: number[] = [];
  for (const service of down) {
    const obstacle = await obstacleFor(service, context).catch((error) => redact(messageOf(error), context.hide));
    if (obstacle === undefined) safe.push(service.index);
    else fault = withSentence(fault, `The change to ${service.resource.key} was not undone, because ${obstacle}.`);
  }
  return { services: safe, fault };
}

async function undo({ services: indexes, fault }: Undoing, context: WrittenWork): Promise<UndoResult> {
  const { work, task, resources, hide, parts } = context;
  const { assignment } = work.message;
  const services = resources.filter(({ index }) => indexes.includes(index));
  const names = services.map(({ resource }) => resource.key).join(', ');
  const undone: ResourceId[] = [];
  try {
    const snapshots = await context.snapshots();
    const previous = await previousCatalog(context);
    const files = [...new Set(services.flatMap((service) => filesOf(service, snapshots, previous)))];
    const restorers = await bindUndo(files, pastOf(task, parts), { by: parts.binding, work: assignment, hide });
    await withOwnCommands(assignment, hide, parts, async (host) => {
      await restoreFiles(host, restorers, resources, parts.restartLedger);
      undone.push(...files.map(idOf));
      for (const service of services) await startAgain(host, service);
    });
    const [crash] = (await watchStart(services, context, START_MS)).values();
    if (crash !== undefined) throw new Error(crash.message);
    const { written, effects } = context;
    const attempted = resources.filter((bound) => written.includes(bound) || bound.index === effects.failedAt);
    undone.push(...withoutTrace(attempted, services, previous).map(idOf));
    const paths = files.map(({ resource }) => resource.key).join(', ');
    const hint = 'Correct the configuration in the site, and apply again.';
    return { fault: { ...withSentence(fault, `${names} is running again with the previous ${paths}.`), hint }, undone };
  } catch (error) {
    const what =
      undone.length > 0
        ? `The previous files were restored, but ${names} is still down`
        : 'Undoing the change failed too';
    return { fault: withSentence(fault, `${what}: ${redact(messageOf(error), hide)}`), undone };
  }
}

/**
 * Restores the files of the services that opted in and did not come back. The decision is journaled first, so that the
 * next agent finishes the undo and does not write the bad files again.
 */
export async function undoFailedRestarts(
  context: WrittenWork,
  failure: Fault | undefined,
): Promise<UndoResult | undefined> {
  const { work, effects, parts } = context;
  const { assignment } = work.message;
  if (partsOfAssignment(assignment).stage !== 'converge') return undefined;
  const undoing = effects.undoing ?? (await decide(context, failure));
  if (undoing === undefined || undoing.services.length === 0) return undoing && { fault: undoing.fault };
  parts.journal.append({ is: 'undoing', assignment, undoing });
  await parts.journal.sync();
  return undo(undoing, context);
}
