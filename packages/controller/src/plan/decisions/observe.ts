import { type Answer, type Ask, type HostName, secretsIn } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { askHost } from '../../agents/hub/ask-host.ts';
import type { Services } from '../../contract/services.ts';
import type { QuestionSource } from '../../contract/unapproved.ts';
import { cached } from '../cached.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { UseContext } from '../prepared.ts';
import { isPrivateAnswer } from '../scope/private-files.ts';
import { UNAPPROVED, whyWithheld } from '../scope/withheld.ts';

/** Together, their timeouts outlast the three heartbeats for which a dead host still counts as connected. */
const MAX_ATTEMPTS = 4;

export type Answers = Record<string, Record<HostName, Answer>>;

/** The answers of one plan, by host and queries. The parts of a playbook's play all ask the same. */
export type Observed = Map<string, Promise<readonly (Answer | undefined)[]>>;

/**
 * Runs a role's `observe` queries on every connected member. Offline members are skipped, and an unknown result is an
 * error.
 * @throws ControllerError `not_observed`, `unapproved`
 */
export async function observe(
  services: Services,
  evaluator: Evaluator,
  context: UseContext,
  observed: Observed = new Map(),
): Promise<Answers> {
  const answers: Answers = {};
  await Promise.all(
    context.peers
      .filter(({ name }) => services.hub.isLinked(name))
      .map(async ({ name }) => {
        const asks = Object.entries(await evaluator.ask({ call: 'observe', ...context, host: name }));
        const queries = asks.map(([, ask]) => ask);
        const source = { bundle: evaluator.bundle, use: context.use };
        // Without an approval, the permitted queries depend on the use.
        const key = JSON.stringify([name, queries, services.unapproved && context.use]);
        const results = await cached(observed, key, () => askMember(services, source, name, queries));
        for (const [i, [observation, ask]] of asks.entries()) {
          const answer = results[i];
          if (answer === undefined) continue;
          if (answer.is === 'unknown' && isPrivateAnswer(answer) && services.unapproved?.covers(name))
            throw new ControllerError(UNAPPROVED, `unknown until approval: ${answer.reason.slice(0, 800)}`);
          if (answer.is === 'unknown') throw notObserved(context.use, [observation, ask], name, answer.reason);
          answers[observation] ??= {};
          answers[observation][name] = answer;
        }
      }),
  );
  return answers;
}

/**
 * Queries one member. A host that joins in an unapproved recipe is assumed to have none of the role's programs. The
 * apply runs the real queries, and stops if the role then decides differently.
 */
async function askMember(
  services: Services,
  source: QuestionSource,
  host: HostName,
  asks: readonly Ask[],
): Promise<readonly (Answer | undefined)[]> {
  if (services.unapproved === undefined) return askWhileConnected(services, host, asks);
  const reasons = await Promise.all(asks.map((ask) => whyWithheld(services, source, host, ask)));
  const withheld = reasons.find((reason) => reason !== undefined);
  if (withheld !== undefined && !(await services.unapproved.isJoining(source, host))) {
    throw new ControllerError(UNAPPROVED, withheld);
  }
  const allowed = asks.filter((_, index) => reasons[index] === undefined);
  const answers = [...(await askWhileConnected(services, host, allowed))];
  return reasons.map((reason) => (reason === undefined ? answers.shift() : { is: 'absent', reason }));
}

/** A role takes a member without answers to be offline, so that must be true. */
async function askWhileConnected(
  services: Services,
  host: HostName,
  asks: readonly Ask[],
): Promise<readonly (Answer | undefined)[]> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const answers = await askHost(services, host, asks);
    if (!answers.includes(undefined) || !services.hub.isLinked(host)) return answers;
  }
  return asks.map(() => ({ is: 'unknown', reason: 'the host is connected, but does not respond' }));
}

function hintFor(ask: Ask, reason: string): string {
  const [name] = secretsIn(JSON.stringify(ask));
  if (name === undefined || !reason.includes('WRONGPASS')) return 'fix the cause, or limit the run to other hosts';
  return `${name} must be the password that the server has. If you have replaced it, run "controller secrets revert ${name}" and apply. Then change it with "controller secrets rotate ${name}", or with \`alsoAccept\``;
}

const notObserved = (use: string, [observation, ask]: readonly [string, Ask], host: string, reason: string) =>
  new ControllerError('not_observed', `query "${observation}" of ${use} failed on ${host}: ${reason}`, {
    hint: hintFor(ask, reason),
  });
