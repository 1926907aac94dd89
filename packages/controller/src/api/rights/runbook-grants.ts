import type { Grant, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';

interface Subject {
  readonly name?: string;
  readonly site?: string;
  readonly run?: RunId;
  readonly plan?: RunId;
}

/** Returns the names by which a grant can allow the call's runbook. */
async function runbookNames(database: Database, { name, site, run, plan }: Subject): Promise<readonly string[]> {
  const id = run ?? plan;
  if (id === undefined) return name === undefined ? [] : [name, `${site ?? ''}/${name}`];
  const created = await createdOf(database, id);
  if (created?.intent.is !== 'recipe' || created.intent.recipe !== 'runbook') return [];
  return [created.intent.use, `${created.site}/${created.intent.use}`];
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
  if (['status', 'web.ticket', 'runbooks.list'].includes(method)) return grants;
  const accepted = await runbookNames(database, input as Subject);
  const naming = grants.filter(({ runbooks }) => runbooks?.some((name) => accepted.includes(name)));
  if (naming.length > 0) return naming;
  if (general.length > 0) return general;
  const names = grants.flatMap(({ runbooks = [] }) => runbooks).join(', ');
  const [, site, runbook] = /([\w-]+)\/([\w-]+)/.exec(names) ?? [];
  throw new ControllerError(
    'not_allowed',
    `${operator} may only use these runbooks: ${names}`,
    site === undefined ? {} : { hint: `for example, run: controller runbook ${runbook} --site-name ${site}` },
  );
}
