import type { Answer, Ask, Fault, HostName } from '@rolecall/protocol';
import { shellLine } from '@rolecall/protocol/shell-quote';
import { z } from 'zod';
import { askHost } from '../../agents/hub/ask-host.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { type PlanDeps, type Prepared, type PreparedInstance, probeQueryOf } from '../../plan/index.ts';
import { servicesIn } from '../rollout/health.ts';
import { isService } from '../rollout/judge.ts';
import { notProven } from '../schedule/job-faults.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import type { Proof } from './prover.ts';
import { failForSideEffects } from './side-effects.ts';

const JOURNAL_LINES = 10;
const MAX_LINE = 500;
const MAX_BODY = 200;

const Journal = z.object({ lines: z.array(z.object({ text: z.string() })) });
const HttpResponse = z.object({ status: z.int(), body: z.string() });
const CommandResult = z.object({ exitCode: z.int(), stdout: z.string(), stderr: z.string() });

export interface Failure {
  readonly member: PreparedInstance | undefined;
  /** The probe that failed, if one did. */
  readonly probe?: 'probe' | 'clusterProbe' | undefined;
  /** The unit whose journal to show. Defaults to the member's last service. */
  readonly unit?: string | undefined;
}

/**
 * Adds the failed probe's request and response, and the unit's last journal lines, to an error. Whatever cannot be read
 * is omitted.
 */
export async function diagnose(
  planning: PlanDeps,
  prepared: Pick<Prepared, 'evaluator'>,
  { member, probe, unit }: Failure,
  fault: Fault,
): Promise<Fault> {
  if (member === undefined) return fault;
  const { services } = planning;
  const catalog = member.becomes ?? member.catalog;
  try {
    const ask = probe && (await probeQueryOf(planning, prepared, member, probe));
    const [answer] = ask ? await askHost(services, member.host, [ask]) : [];
    const shown =
      unit ??
      (catalog === null ? undefined : servicesIn(await resourcesIn(services.blobs, catalog)).units.findLast(isService));
    const lines = [
      ...responseLines(answer),
      ...(shown === undefined ? [] : await journalLines(planning, member.host, shown)),
    ];
    const lastLines = lines.map((line) => line.slice(0, MAX_LINE));
    return {
      ...fault,
      ...(ask && { command: requestText(ask).slice(0, 4_000) }),
      ...(lines.length > 0 && { lastLines }),
    };
  } catch (error) {
    services.log.warn(
      { err: error, instance: member.instance },
      'could not collect the details of a failed health check',
    );
    return fault;
  }
}

/** Returns the error for an instance whose probes did not pass in time. Side effects are recorded instead. */
export function explainTimeout(
  { planning, prepared, log }: { readonly planning: PlanDeps; readonly prepared: Prepared; readonly log: RunLog },
  node: InstanceState,
  member: PreparedInstance | undefined,
  { sideEffects }: Proof,
  why: string,
): Fault | Promise<Fault | undefined> {
  if (sideEffects) return failForSideEffects(log, node, why);
  if (node.job !== null) return notProven(node, why);
  const isOwn = node.parts.includes('probe') && log.state.instances.get(node.instance)?.proven !== true;
  const offline = member?.context?.peers.find(({ name }) => !planning.services.hub.isLinked(name))?.name;
  if (!isOwn && offline !== undefined)
    return { ...notProven(node, `${why}, and ${offline} is offline`), hint: `bring ${offline} back, or replace it` };
  return diagnose(planning, prepared, { member, probe: isOwn ? 'probe' : 'clusterProbe' }, notProven(node, why));
}

function requestText(ask: Ask): string {
  switch (ask.ask) {
    case 'http':
      return `GET ${ask.url}`;
    case 'tcp':
      return `connect to ${ask.host ?? 'localhost'}:${ask.port}`;
    case 'command':
      return shellLine(ask.argv);
    case 'redis':
      return `redis-cli -p ${ask.port} ${shellLine(ask.words)}`;
    case 'unit':
      return `systemctl is-active ${ask.name}`;
    case 'file':
      return `read ${ask.path}`;
    default:
      return `${ask.ask} query`;
  }
}

const startOf = (text: string): string => text.trim().slice(0, MAX_BODY).replace(/\s+/g, ' ');

function responseLines(answer: Answer | undefined): readonly string[] {
  if (answer?.is !== 'value') return [];
  const { data: response } = HttpResponse.safeParse(answer.value);
  if (response !== undefined) return [`HTTP ${response.status}: ${startOf(response.body)}`];
  const { data: result } = CommandResult.safeParse(answer.value);
  return result === undefined ? [] : [`exit code ${result.exitCode}: ${startOf(result.stderr || result.stdout)}`];
}

async function journalLines({ services }: PlanDeps, host: HostName, unit: string): Promise<readonly string[]> {
  const [answer] = await askHost(services, host, [{ ask: 'journal', unit, lines: JOURNAL_LINES, timeoutMs: 10_000 }]);
  const lines = answer?.is === 'value' ? Journal.safeParse(answer.value).data?.lines : undefined;
  return (lines ?? [])
    .slice(-JOURNAL_LINES)
    .map(({ text }) => (text.startsWith(`${unit}: `) ? text : `${unit}: ${text}`));
}
