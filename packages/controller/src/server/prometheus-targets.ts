import type { IncomingMessage, ServerResponse } from 'node:http';
import { isIPv6 } from 'node:net';
import type { ApiMethod, HostRow, Input, Output } from '@rolecall/protocol';
import { Expression } from '@rolecall/protocol/api/fleet';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { WARNINGS_HEADER } from '@rolecall/protocol/query-warnings';
import { z } from 'zod';
import type { AllHandlers, Parts } from '../api/parts.ts';
import { callMethod, routeFor } from '../api/rights/call-method.ts';
import { sendJson } from './http/respond.ts';
import { queryWarningsHeader } from './query-warnings.ts';

export const TargetsQuery = z.strictObject({
  port: z.int('expected a port number').min(1).max(65_535).describe('The port to scrape on each host.'),
  where: Expression.default('*').describe('A host expression, such as `label.tier = web`.'),
});

/** One host, in the format of https://prometheus.io/docs/prometheus/latest/http_sd/. */
export const TargetGroup = z.strictObject({ targets: z.array(z.string()), labels: z.record(z.string(), z.string()) });
export type TargetGroup = z.infer<typeof TargetGroup>;

/** `GET /prometheus-targets`: HTTP service discovery. It calls API methods, so a token's limits apply as they do there. */
export async function prometheusTargets(
  parts: Parts,
  handlers: AllHandlers,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  // Otherwise a query for connected hosts would lose its targets after a failover.
  await parts.reconnected;
  const operator = await parts.sessions.identify(request.headers.authorization);
  if (operator === undefined) throw new ControllerError('no_operator', 'service discovery requires an operator token');
  const { where, port } = parseTargetsQuery(request.url ?? '');
  const { signal } = new AbortController();
  const call = async <V extends ApiMethod>(method: V, given: Input<V>): Promise<Output<V>> => {
    const route = routeFor(operator, method);
    return (await callMethod(parts.database, handlers, operator, { method, route, given, signal })) as Output<V>;
  };
  const matches = await call('query', { where, select: [], withUnknown: true });
  const rows = new Map((await call('hosts.list', {})).map((row) => [row.name, row]));
  const groups = matches.map(({ host, unknown }) =>
    targetGroup(rows.get(host) ?? { name: host, address: '', labels: {} }, port, unknown === true),
  );
  const warnings = await queryWarningsHeader({ where }, call);
  if (warnings !== undefined) response.setHeader(WARNINGS_HEADER, warnings);
  sendJson(response, 200, groups);
}

/** @throws ControllerError `malformed` for a missing, unknown, repeated or invalid parameter */
export function parseTargetsQuery(url: string): z.infer<typeof TargetsQuery> {
  const query = new URLSearchParams(url.replace(/^[^?]*/, ''));
  const hint = 'use, for example: /prometheus-targets?port=9100&where=label.tier=web';
  const repeated = [...query.keys()].find((name) => query.getAll(name).length > 1);
  if (repeated !== undefined) throw new ControllerError('malformed', `${repeated} is given more than once`, { hint });
  const parsed = TargetsQuery.safeParse({ ...Object.fromEntries(query), port: Number(query.get('port') ?? undefined) });
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(({ path, message }) => [...path, message].join(': '));
  throw new ControllerError('malformed', `invalid query string: ${problems.join('; ')}`, { hint });
}

/** A host without a known address is listed by name, because a missing target would raise no alert. */
export function targetGroup(
  { name, address, labels }: Pick<HostRow, 'name' | 'address' | 'labels'>,
  port: number,
  isUndecided: boolean,
): TargetGroup {
  // One invalid label name would make Prometheus reject the whole list. Names that then coincide keep all their values.
  const byName = Map.groupBy(Object.keys(labels).sort(), (key) => `__meta_rolecall_label_${key.replace(/\W/g, '_')}`);
  return {
    targets: [`${isIPv6(address) ? `[${address}]` : address || name}:${port}`],
    labels: {
      __meta_rolecall_host: name,
      __meta_rolecall_match: isUndecided ? 'unknown' : 'true',
      ...Object.fromEntries([...byName].map(([label, keys]) => [label, keys.map((key) => labels[key]).join()])),
    },
  };
}
