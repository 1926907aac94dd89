import type { Grant, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Database } from '../../store/database.ts';
import { createdOf } from '../../store/runs.ts';

interface Subject {
  readonly name?: string;
  readonly run?: RunId;
  readonly plan?: RunId;
}

async function runbookOf(database: Database, { name, run, plan }: Subject): Promise<string | undefined> {
  const id = run ?? plan;
  if (id === undefined) return name;
  const intent = (await createdOf(database, id))?.intent;
  return intent?.is === 'recipe' && intent.recipe === 'runbook' ? intent.use : undefined;
}

/**
 * Keeps the grants that name the call's runbook or, if there are none, those that are not limited to runbooks.
 * @throws ControllerError `not_allowed` if none remains
 */
export async function grantsForRunbook(
  database: Database,
  operator: string,
  method: string,
  input: unknown,
  grants: readonly Grant[],
): Promise<readonly Grant[]> {
  const general = grants.filter(({ runbooks }) => runbooks === undefined);
  if (method === 'status') return grants;
  const runbook = await runbookOf(database, input as Subject);
  const naming = grants.filter(({ runbooks }) => runbooks?.some((name) => name === runbook));
  if (naming.length > 0) return naming;
  if (general.length > 0) return general;
  const names = grants.flatMap(({ runbooks = [] }) => runbooks).join(', ');
  throw new ControllerError('not_allowed', `${operator} may only use these runbooks: ${names}`);
}
