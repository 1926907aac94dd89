import type {
  Declared,
  Fault,
  HostName,
  InstanceId,
  JobDocument,
  JobNode,
  Json,
  SiteDocument,
  UseName,
} from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { instanceId, jobId, jobOf, jobOn, partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Services } from '../../contract/services.ts';
import { type JobRecord, jobRecord, lastSuccessWith, ranBeforeRemoval } from '../../store/applied/jobs.ts';
import type { Database } from '../../store/core/database.ts';
import { type StoredCatalog, storeCatalog } from '../catalog/catalog.ts';
import { listReasons } from '../downtime-refusal.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { PreparedInstance, PreparedUse, UseContext } from '../prepared.ts';

/** The parts of a use that are needed to prepare its jobs. */
type Use = Pick<PreparedUse, 'use' | 'role' | 'context'>;

/** Evaluates a use's jobs for its first member. Returns an empty list if it has none or they are not known yet. */
export async function jobsOf(
  evaluator: Evaluator,
  { role, context }: Pick<Use, 'role' | 'context'>,
): Promise<readonly JobDocument[]> {
  const host = context?.peers[0]?.name;
  if (context === null || host === undefined || !role.has.includes('jobs')) return [];
  return evaluator.ask({ call: 'jobs', ...context, host });
}

/**
 * Evaluates a job for the member that will run it.
 * @throws ControllerError `bad_role` if the jobs differ between members in anything but their commands
 */
export async function jobFor(
  evaluator: Evaluator,
  context: UseContext,
  node: Pick<JobNode, 'name' | 'source'>,
  host: HostName,
): Promise<JobDocument> {
  const [first, ...jobs] = await Promise.all(
    [context.peers[0]?.name ?? host, host].map((name) => evaluator.ask({ call: 'jobs', ...context, host: name })),
  );
  const shape = (all: readonly JobDocument[] | undefined) =>
    canonical(
      (all ?? []).map(({ job, form, after, locks, on, key, gives }) => ({ job, form, after, locks, on, key, gives })),
    );
  const found = jobs[0]?.find(({ job }) => job === node.name);
  if (found !== undefined && shape(first) === shape(jobs[0])) return found;
  throw new ControllerError(
    'bad_role',
    `${context.use} declares different jobs on ${host} and ${context.peers[0]?.name}: only what a job runs may vary by host`,
    { at: node.source },
  );
}

/** Stores the catalog with which a member runs a job. */
export const storeJob = async (
  services: Services,
  use: UseName,
  { job, run }: Pick<JobDocument, 'job'> & { readonly run: readonly Declared[] },
  host: HostName,
): Promise<StoredCatalog> => storeCatalog(services, { host, instance: jobOn(use, job, host) }, run);

interface JobScope {
  readonly hosts: readonly HostName[];
  readonly limited: ReadonlySet<HostName> | undefined;
  /** The dependencies of the use's members. */
  readonly upstream: readonly InstanceId[];
}

/**
 * Turns a use's jobs into run nodes. Each depends on the jobs in its `after` list, and on all members. A job that runs
 * before the members has their dependencies instead.
 */
export async function prepareJobs(
  services: Services,
  { use, context }: Use,
  documents: readonly JobDocument[],
  { hosts, limited, upstream }: JobScope,
): Promise<readonly PreparedInstance[]> {
  if (context === null) return [];
  return flatMapAsync(documents, async (document): Promise<PreparedInstance[]> => {
    const eligible = membersFor(document, context, limited);
    const [first] = eligible;
    if (first === undefined) return [];
    const excluded = document.needsAllMembers ? hosts.filter((host) => limited?.has(host) === false) : [];
    return [
      {
        ...base(use, document, document.beforeRollout ? upstream : hosts.map((host) => instanceId(use, host))),
        ...(await storeJob(services, use, document, first)),
        host: first,
        parts: [],
        context,
        job: nodeOf(use, document, eligible),
        ...(excluded.length === 0 ? {} : { refusal: notAllMembers(use, document, excluded) }),
      },
    ];
  });
}

const notAllMembers = (use: UseName, { job }: JobDocument, excluded: readonly HostName[]): Fault => ({
  code: 'not_together',
  message: `job ${use}.${job} needs all members, but --limit excludes ${listReasons(excluded)}`,
  hint: `apply it without --limit (--tags ${use} selects only this cluster)`,
});

/** Returns the members that may run a job, in order of preference. */
const membersFor = (
  { on }: JobDocument,
  { peers }: UseContext,
  limited: ReadonlySet<HostName> | undefined,
): readonly HostName[] =>
  peers.map(({ name }) => name).filter((name) => (on ?? name) === name && (limited?.has(name) ?? true));

const base = (use: UseName, { job, after, locks }: JobDocument, needs: readonly InstanceId[]) => ({
  instance: jobId(use, job),
  after: [...needs, ...after.map((other) => jobId(use, other))],
  outcome: null,
  why: null,
  position: 0,
  maxUnavailable: 1,
  together: false,
  formed: true,
  gone: false,
  formerly: [],
  becomes: null,
  frozen: null,
  locks,
});

const nodeOf = (use: UseName, document: JobDocument, hosts: readonly HostName[]): JobNode => ({
  name: document.job,
  use,
  form: document.form,
  hosts: [...hosts],
  key: document.key,
  ...(document.beforeRollout && { beforeRollout: true }),
  ...(document.background && { background: true }),
  asks: document.done !== null,
  gives: document.gives,
  source: document.source,
});

/** Returns a job's stored result, falling back to the former name of its use. */
export async function recordOfJob(
  database: Database,
  site: SiteDocument,
  use: string,
  job: string,
): Promise<JobRecord | undefined> {
  const former = Object.entries(site.moved.uses).find(([, to]) => to === use)?.[0];
  return (
    (await jobRecord(database, site.name, use, job)) ??
    (former === undefined ? undefined : await jobRecord(database, site.name, former, job))
  );
}

/**
 * Returns whether a job's last success had this key. If so, its output is known, and it does not run again unless it
 * has a done-probe.
 */
export const hasSucceeded = (record: JobRecord | undefined, key: string | null): record is JobRecord =>
  lastSuccessWith(record, key) !== undefined;

/** Describes a job that would run with a key from before its last success, as the migration of a reverted release does. */
export async function whyKeyGoesBack(
  database: Database,
  site: SiteDocument,
  { use, name, form, key }: JobNode,
): Promise<string | undefined> {
  if (form !== 'job' || key === null) return undefined;
  const record = await recordOfJob(database, site, use, name);
  const goesBack =
    record === undefined
      ? await ranBeforeRemoval(database, { site: site.name, use, job: name }, key)
      : record.earlierKeys.includes(key) && !hasSucceeded(record, key);
  return goesBack ? `the job ${use}.${name} would run again with its earlier key ${key}` : undefined;
}

/** Returns the outputs of a use's jobs by name, omitting jobs that have not succeeded yet. */
export async function jobOutputsOf(
  database: Database,
  site: SiteDocument,
  { use, jobs }: Pick<PreparedUse, 'use' | 'jobs'>,
): Promise<Readonly<Record<string, Json>>> {
  return Object.fromEntries(
    await flatMapAsync(jobs, async ({ job, key, gives }) => {
      const record = await recordOfJob(database, site, use, job);
      return gives && hasSucceeded(record, key) && record.output !== undefined ? [[job, record.output]] : [];
    }),
  );
}

/** Rejects dependencies on jobs that do not exist. */
export function refuseUnknownJobs(
  site: SiteDocument,
  use: UseName,
  after: readonly InstanceId[],
  uses: ReadonlyMap<string, PreparedUse>,
): void {
  for (const id of after) {
    const job = jobOf(id);
    const other = uses.get(partsOfInstance(id).use);
    if (job === undefined || other === undefined || other.context === null) continue;
    if (other.jobs.some((known) => known.job === job)) continue;
    const known = other.jobs.map((candidate) => candidate.job).join(', ');
    const at = site.uses.find((candidate) => candidate.use === use)?.source;
    throw new ControllerError(
      'unknown_job',
      `${use} waits for job ${job} of ${other.use}, which has ${known === '' ? 'no jobs' : `only ${known}`}`,
      at === undefined ? {} : { at },
    );
  }
}
