import type { HostName, RunEventOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { type Prepared, type PreparedInstance, recordOfJob } from '../../plan/index.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';

/** Returns the operator whose limit on hosts an apply has, if any. An approver's limit does not count. */
export async function limitedOperatorOf(
  database: Database,
  created: RunEventOf<'created'> | null,
): Promise<string | undefined> {
  const scope = created?.scopes?.find(({ within }) => within !== undefined);
  if (scope !== undefined || created?.within === undefined) return scope?.operator;
  // When the controller repeats an operator's version, the limit is in its plan and not in the scopes.
  const plan = (created.plan && (await createdOf(database, created.plan))) || created;
  return plan.within && (plan.scopes?.[0] ?? plan).operator;
}

/** Returns the uses that are applied or declared on a host outside an operator's scope. */
export async function sharedUses(
  database: Database,
  { site, graph }: Pick<Prepared, 'site' | 'graph'>,
  isOutOfScope: (host: HostName) => boolean,
): Promise<ReadonlySet<string>> {
  const applied = [...(await appliedOf(database, site.name)).keys()].map(partsOfInstance);
  const declared = [...graph.hosts].flatMap(([use, hosts]) => hosts.map((host) => ({ use, host })));
  return new Set([...applied, ...declared].filter(({ host }) => isOutOfScope(host)).map(({ use }) => use));
}

/** Whether a job has succeeded with its present key, so that finding it done changes nothing for the other members. */
export async function isRecordedAsDone(
  database: Database,
  { site }: Pick<Prepared, 'site'>,
  { job, step }: PreparedInstance,
): Promise<boolean> {
  if (job == null || step !== undefined || (job.key === null && !job.asks)) return false;
  const record = await recordOfJob(database, site, job.use, job.name);
  return record?.state === 'succeeded' && record.key === job.key && (!job.gives || record.output !== undefined);
}

export const sharedUseError = (operator: string, use: string, site: string): ControllerError =>
  new ControllerError(
    'not_allowed',
    `${operator} may not run jobs of ${use} or rename it: in the site "${site}" it also runs on hosts outside their scope`,
    { hint: 'give each environment its own site name, or ask an operator who has access to all of its hosts' },
  );
