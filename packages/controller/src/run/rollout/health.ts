import {
  type Baseline,
  type CatalogResource,
  HealthReport,
  type HostName,
  type PrometheusCheck,
} from '@rolecall/protocol';
import { unitName } from '@rolecall/resources/unit-name';
import { z } from 'zod';
import { askHost } from '../../agents/hub/ask-host.ts';
import type { Services } from '../../contract/services.ts';
import { lastChangeOf } from '../../store/changes/changes.ts';
import type { Database } from '../../store/core/database.ts';
import { bootOf } from '../../store/hosts/hosts.ts';

type Asker = Pick<Services, 'hub' | 'secrets'>;

/** A query's result, or why there is none. */
export type Reading<T> = { readonly value: T } | { readonly unknown: string };

/** How much of a host's past is its baseline. */
const BASELINE_MS = 600_000;
/** How many unchanged hosts a suspicious one is compared with. */
export const MAX_PEERS = 3;
const TIMEOUT_MS = 20_000;

/** Queries a host's health. Without `units`, it covers all running services. */
export async function readHealth(
  services: Asker,
  host: HostName,
  units: readonly string[] | undefined,
  withinMs: number,
): Promise<Reading<HealthReport>> {
  const ask = { ask: 'health', withinMs: Math.max(1, Math.round(withinMs)), timeoutMs: TIMEOUT_MS } as const;
  const [answer] = await askHost(services, host, [units === undefined ? ask : { ...ask, units: [...units] }]);
  if (answer === undefined) return { unknown: 'the host did not respond' };
  if (answer.is !== 'value') return { unknown: answer.reason };
  const { data } = HealthReport.safeParse(answer.value);
  return data === undefined ? { unknown: 'the agent sent an invalid health report' } : { value: data };
}

/**
 * Returns true if the host has rebooted since it had the boot ID `boot`. The report alone does not show that, because
 * it relies on the uptime, and a container has that of its machine.
 */
export const hasRebooted = (
  database: Database,
  host: HostName,
  boot: string | undefined,
  { rebooted }: HealthReport,
): boolean => rebooted || (boot !== undefined && bootOf(database, host) !== boot);

/** Returns the services of a catalog that are not meant to be stopped, and those of them that must be running. */
export function servicesIn(resources: readonly CatalogResource[]): Pick<Baseline, 'units' | 'required'> {
  const services = resources.filter(
    ({ kind, params }) => kind === 'service' && params.running !== false && !params.masked,
  );
  const names = (chosen: readonly CatalogResource[]) => [...new Set(chosen.map(({ key }) => unitName(key)))];
  // Whether a conditional resource applies is only known on the host.
  const required = services.filter(({ params, onlyIf }) => params.running === true && onlyIf === undefined);
  return { units: names(services), required: names(required) };
}

/** Reduces a report to the watched units. */
export function baselineOf(report: HealthReport, { units, required }: Pick<Baseline, 'units' | 'required'>): Baseline {
  const isWatched = (name: string | null): boolean => name !== null && units.includes(name);
  const watched = {
    units: report.units.filter(({ name }) => isWatched(name)),
    listeners: report.listeners.filter(({ unit }) => isWatched(unit)),
  };
  return { units, required, report: { ...report, ...watched } };
}

/**
 * Returns the baseline for a host whose last change failed, and whose own restarts and errors therefore excuse nothing.
 * It must have the listeners that all of its peers have.
 */
export function withoutOwnFaults(own: HealthReport, peers: readonly HealthReport[]): HealthReport {
  const shared = peers[0]?.listeners.filter(({ transport, port }) =>
    peers.every(({ listeners }) => listeners.some((other) => other.transport === transport && other.port === port)),
  );
  return {
    ...own,
    units: own.units.map((unit) => ({ ...unit, restarts: 0, oomKills: 0 })),
    errors: { ...own.errors, count: 0 },
    listeners: shared ?? own.listeners,
  };
}

const HttpAnswer = z.object({ status: z.int(), body: z.string() });
const QueryResult = z.object({
  status: z.literal('success'),
  data: z.object({
    resultType: z.literal('vector'),
    result: z.array(z.object({ value: z.tuple([z.number(), z.string()]) })),
  }),
});

/** Has a host send the Prometheus query. Returns the evidence, or null if the query finds nothing. */
export async function readPrometheus(
  services: Asker,
  { host, address }: { readonly host: HostName; readonly address: string },
  check: PrometheusCheck,
): Promise<Reading<string | null>> {
  const query = check.query.replace(/\$host\b/g, host).replace(/\$address\b/g, address);
  const url = `${check.url.replace(/\/+$/, '')}/api/v1/query?query=${encodeURIComponent(query)}`;
  // The agent would close its connection on a longer one.
  if (url.length > 2_048) return { unknown: 'the Prometheus query is too long' };
  const [answer] = await askHost(services, host, [{ ask: 'http', url, timeoutMs: TIMEOUT_MS }]);
  if (answer?.is !== 'value')
    return { unknown: `cannot query Prometheus: ${answer?.reason ?? 'the host did not respond'}` };
  const { status = 0, body = '' } = HttpAnswer.safeParse(answer.value).data ?? {};
  const series = QueryResult.safeParse(parseJson(body)).data?.data.result;
  if (series === undefined) {
    return { unknown: `Prometheus did not return an instant vector (HTTP ${status}: ${body.slice(0, 200)})` };
  }
  return { value: series[0] === undefined ? null : `the Prometheus query ${query} returned ${series[0].value[1]}` };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Returns how far back a baseline looks. It starts after the last change by `use`, or by any use, because earlier events
 * belong to another release, which may have been a bad one.
 */
export async function baselinePeriodMs(database: Services['database'], host: HostName, use?: string): Promise<number> {
  const changedAt = await lastChangeOf(database, use, host, Date.now() - BASELINE_MS);
  return Math.min(BASELINE_MS, Date.now() - (changedAt ?? 0));
}
