import type {
  EvaluatorAnswer,
  Fault,
  HealthReport,
  HostName,
  ReportOf,
  RunEventOf,
  RunId,
  Stopped,
} from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Services } from '../../contract/services.ts';
import { warned } from '../../plan/notes.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { stoppedServices } from '../../store/records.ts';
import { UNANNOUNCED } from '../../store/runs/run-results.ts';
import { readHealth } from '../rollout/health.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import { mayReturn } from '../state/side-effects.ts';

const MAX_LISTED = 10;

/** How long a service must have run without a crash to count as back. */
const STEADY_MS = 15_000;

const WAITING = 'waiting for ';

const describeStops = (list: string): string => `stopped ${list}, ${UNANNOUNCED}`;

const portName = ({ transport, port }: HealthReport['listeners'][number]): string => `${transport}/${port}`;

function listOf(stopped: readonly Stopped[], omitted = 0): string {
  const listed = stopped
    .slice(0, MAX_LISTED)
    .map(({ name, detail }) => (detail === undefined ? name : `${name} (${detail})`));
  const more = stopped.length - listed.length + omitted;
  return `${listed.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

export const warningOn = ({ use, host }: InstanceState, text: DiagnosticText): RunEventOf<'noted'> =>
  warned(use, text, [host]);

/** Returns the warnings for a host's report. They name what stopped even if the instance fails for another reason. */
export function sideEffectNotes(
  node: InstanceState | undefined,
  { sideEffects }: ReportOf<'finished'>,
): readonly RunEventOf<'noted'>[] {
  if (node === undefined || sideEffects === undefined) return [];
  const stopped = sideEffects.stopped.filter((entry) => !mayReturn(entry));
  return [
    ...(stopped.length === 0
      ? []
      : [diagnostic('unannounced_stop', describeStops(listOf(stopped, sideEffects.omitted)))]),
    ...sideEffects.unchecked.map((what) => diagnostic('check_skipped', `could not check whether it stopped ${what}`)),
  ].map((text) => warningOn(node, text));
}

/** Remembers the services among `stopped`, because a later apply can succeed without starting them. */
export const rememberStops = (run: RunId, host: HostName, stopped: readonly Stopped[] = []): readonly StoreWrite[] =>
  stopped
    .filter(({ name }) => !name.includes('/'))
    .map(({ name }) => stoppedServices.put({ name: `${host}/${name}`, host, unit: name, run }));

/** Passes once the services and ports that an instance stopped are back. */
export async function probeSideEffects(
  services: Services,
  { host, sideEffects }: InstanceState,
): Promise<EvaluatorAnswer<'judge'>> {
  const { stopped = [], omitted = 0 } = sideEffects ?? {};
  const names = stopped.map(({ name }) => name).filter((name) => !name.includes('/'));
  const health = await readHealth(services, host, names, STEADY_MS);
  const { units = [], listeners = [] } = 'value' in health ? health.value : {};
  const back = new Set([
    ...units.filter(({ active, restarts }) => active === 'active' && restarts === 0).map(({ name }) => name),
    ...listeners.map(portName),
  ]);
  const onLoopback = new Set(listeners.filter(({ loopback }) => loopback).map(portName));
  const down = stopped.flatMap((entry) => {
    if (entry.mustBeReachable && onLoopback.has(entry.name)) return { ...entry, detail: 'now only on loopback' };
    return back.has(entry.name) ? [] : entry;
  });
  if (down.length === 0)
    return {
      holds: true,
      why:
        omitted === 0
          ? ''
          : diagnostic('check_skipped', `${omitted} more ports or services had stopped, and were not checked again`),
    };
  const doubt = 'unknown' in health ? ` (not checked again: ${health.unknown})` : '';
  return { holds: false, why: WAITING + listOf(down, omitted) + doubt };
}

/**
 * Fails an instance, which is still undrained because its own probes have passed. The reason is also a warning, because
 * notifications omit a host's errors.
 */
export async function failForSideEffects(log: RunLog, node: InstanceState, lastReason: string): Promise<undefined> {
  const { instance } = node;
  const why = describeStops(lastReason.replace(WAITING, ''));
  const fault: Fault = {
    code: 'side_effect',
    message: `${instance} was changed, but ${why}`.slice(0, 4_096),
    hint: 'Remove the cause and start it again, which a rollback does not do. If the change is meant to stop it, list it in `rollout.mayStop`.',
  };
  await log.appendAll([
    warningOn(node, diagnostic('unannounced_stop', why)),
    { event: 'judged', instance, verdict: 'unhealthy', fault },
  ]);
}
