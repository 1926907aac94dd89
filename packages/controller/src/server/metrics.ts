import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { AllHandlers, Parts } from '../api/parts.ts';
import { checkAccess } from '../auth/operators/access.ts';
import { backupMetrics } from './metrics/backups.ts';
import { collectMetrics } from './metrics/collect.ts';
import { exposition } from './metrics/exposition.ts';

/** `GET /metrics`: Prometheus metrics. Requires an operator token. */
export async function metrics(
  parts: Parts,
  handlers: AllHandlers,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const operator = await parts.sessions.identify(request.headers.authorization);
  if (operator === undefined) throw new ControllerError('no_operator', 'reading metrics requires an operator token');
  checkAccess(operator, 'view', 'reading metrics');
  const caller = { operator: operator.name, access: 'view', signal: new AbortController().signal } as const;
  const backups = backupMetrics(
    await Promise.resolve(handlers['backups.list']({ cached: true }, caller)).catch(
      (err: unknown) => void parts.log.error({ err }, 'Could not list the backups'),
    ),
  );
  response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' });
  response.end(exposition([...(await collectMetrics(parts)), ...backups]));
}
