import type { Answer, Ask, HostName, RunScope } from '@rolecall/protocol';
import { missingRight } from '../../auth/operators/access.ts';
import { Rights } from '../../auth/operators/rights.ts';
import type { Hub } from '../../contract/hub.ts';
import type { PlanDeps } from '../deps.ts';

const OTHERS_MAY_READ = 0o004;

const replacements = new WeakSet<Answer>();

/** Whether an answer is unknown only because the operator may not read the file. */
export const isPrivateAnswer = (answer: Answer): boolean => replacements.has(answer);

/**
 * Hides private file contents from the code of a site that is only being planned. That code could otherwise leak them
 * to its author, for example in a resource name.
 */
export function withoutPrivateFiles(deps: PlanDeps, scopes: readonly RunScope[] = []): PlanDeps {
  if (scopes.length === 0) return deps;
  const { database, hub } = deps.services;
  const operators = scopes.map(({ operator, grants }) => new Rights(database, operator, grants));
  const filtering: Hub = {
    isLinked: (host) => hub.isLinked(host),
    isOutOfScope: (host) => hub.isOutOfScope?.(host) === true,
    clonesOf: (host) => hub.clonesOf?.(host),
    revisionOf: (host) => hub.revisionOf(host),
    plan: (host, wanted) => hub.plan(host, wanted),
    send: (host, message) => hub.send(host, message),
    listen: (listener) => hub.listen(listener),
    async question(host, asks, ...more) {
      const answers = await hub.question(host, asks, ...more);
      const denied = operators.find((rights) => !rights.readsFilesOn(host));
      return denied ? answers.map((answer, i) => filtered(denied.operator, host, asks[i], answer)) : answers;
    },
  };
  return { ...deps, services: { ...deps.services, hub: filtering } };
}

function filtered(operator: string, host: HostName, ask: Ask | undefined, answer: Answer): Answer {
  const subject = ask !== undefined && answer.is === 'value' ? privateSubject(ask, answer.value) : undefined;
  if (subject === undefined) return answer;
  const { message, hint } = missingRight(operator, `read ${subject} on ${host}`, '--read-files');
  const replacement: Answer = { is: 'unknown', reason: `${message} (${hint})` };
  replacements.add(replacement);
  return replacement;
}

/** Describes what the answer reveals, or returns undefined if every user on the host could read it. */
function privateSubject(ask: Ask, value: unknown): string | undefined {
  if (ask.ask === 'journal') return 'the journal';
  if (ask.ask === 'processes' && ask.arguments === true) return 'process arguments';
  if (ask.ask !== 'file' || ask.as === 'digest') return undefined;
  const { mode = 0 } = (value ?? {}) as { readonly mode?: number };
  return (mode & OTHERS_MAY_READ) !== 0 ? undefined : ask.path.slice(0, 1_000);
}
