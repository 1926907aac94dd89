import {
  type Answer,
  type Ask,
  fillSecrets,
  type HostName,
  type Input,
  type LiveAnswer,
  secretsIn,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { checkAccess } from '../../auth/operators/access.ts';
import type { Caller } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import type { Expression } from '../../query/expression.ts';
import { parseCondition } from '../../query/parse.ts';
import { pathNodesIn } from '../../query/path-nodes.ts';
import { UNDECIDED } from '../../query/refuse-undecided.ts';
import { classifyHosts } from '../../query/select.ts';
import { checkField } from './check-fields.ts';
import { mapAsCompleted } from './map-as-completed.ts';
import { matchingRows } from './matching-rows.ts';
import { rulesFor } from './rules.ts';
import { withoutSecrets } from './without-secrets.ts';

/** Number of hosts to query concurrently. Their responses add up to about 60 MiB at most. */
const CONCURRENCY = 256;
/** Allowance for network latency, on top of the host's own timeout. */
const LATENCY_MS = 1_000;

type Parts = Pick<Services, 'hub' | 'secrets' | 'audit' | 'database'> & {
  readonly secrets: { hide(text: string): string };
};

/**
 * Sends a query to all matching hosts and yields their responses.
 * @throws ControllerError if the caller may not run the query, or if it refers to a field that does not exist
 */
export async function* askLive(
  parts: Parts,
  { where, ask, condition: text, select, timeoutMs }: Input<'query.live'>,
  { operator, access, reach, signal }: Caller,
): AsyncIterable<LiveAnswer> {
  const rules = rulesFor(ask);
  checkAccess({ name: operator, access }, rules.access, rules.what);
  const secrets = passwordOf(ask);
  // Fail early if the secret does not exist, instead of once per host.
  parts.secrets.versions(secrets);
  const condition = text === undefined ? undefined : parseCondition(text);
  checkFields(rules.fields, select, condition, text);
  const { fitting, unknown } = await classifyHosts(parts.database, (host) => parts.hub.isLinked(host), where, reach);
  const hosts = fitting.map(({ host }) => host.name);
  const isSensitive = rules.access !== 'view' || rules.readsFiles === true;
  if (isSensitive) {
    const subject = fillSecrets(`${where}: ${JSON.stringify(ask)}`, (name) => name);
    await parts.audit.record({ operator, verb: 'query.live', subject: parts.secrets.hide(subject) });
  }
  const timed = 'timeoutMs' in ask ? { ...ask, timeoutMs } : ask;
  const queryHost = async (host: HostName): Promise<LiveAnswer> => {
    try {
      const given = await answerOf(parts, host, timed, secrets, timeoutMs);
      // Skip redaction for process and unit names. They contain no secrets, and each host has hundreds of them.
      const answer = isSensitive ? withoutSecrets(given, (value) => parts.secrets.hide(value)) : given;
      return answer.is === 'value'
        ? { host, ...matchingRows(timed, answer.value, condition, select) }
        : { host, ...answer };
    } catch (error) {
      return { host, ...describeFailure(error, timeoutMs, whyOffline(parts.hub, host, 'it')) };
    }
  };
  for (const host of unknown) yield { host, is: 'unreachable', reason: UNDECIDED };
  for await (const answer of mapAsCompleted(hosts, CONCURRENCY, queryHost)) {
    if (signal.aborted) return;
    yield answer;
  }
}

/**
 * Returns the name of the secret that holds the Redis password. A literal password is rejected because it would end up
 * in the audit log.
 */
function passwordOf(ask: Ask): readonly string[] {
  if (ask.ask !== 'redis' || ask.password === undefined) return [];
  const secrets = secretsIn(ask.password);
  if (secrets.length === 1) return secrets;
  throw new ControllerError('malformed', 'the password in a query must be a secret name, not a literal value');
}

function checkFields(
  fields: readonly string[] | undefined,
  select: readonly string[],
  condition: Expression | undefined,
  text: string | undefined,
): void {
  if (fields === undefined) return;
  for (const path of select) checkField(fields, path);
  for (const { path, column } of condition === undefined ? [] : pathNodesIn(condition)) {
    checkField(fields, path, text, column);
  }
}

async function answerOf(
  { hub, secrets }: Parts,
  host: HostName,
  ask: Ask,
  names: readonly string[],
  timeoutMs: number,
): Promise<Answer> {
  const sealed = names.length === 0 ? [] : await secrets.sealFor(host, names);
  const [answer] = await hub.question(host, [ask], sealed, timeoutMs + LATENCY_MS);
  return answer ?? { is: 'unknown', reason: 'no response' };
}

function describeFailure(
  error: unknown,
  timeoutMs: number,
  offline: string,
): Pick<Extract<LiveAnswer, { is: 'unknown' | 'unreachable' }>, 'is' | 'reason'> {
  const code = error instanceof ControllerError ? error.code : undefined;
  if (code === 'unreachable') return { is: 'unreachable', reason: offline };
  if (code === 'no_answer') return { is: 'unreachable', reason: `no response within ${timeoutMs / 1_000} s` };
  return { is: 'unknown', reason: error instanceof Error ? error.message : String(error) };
}
