import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { jobId } from '@rolecall/protocol/id-parts';
import type { Handlers } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { type JobRecord, jobRecords, recordJobEnd } from '../../store/applied/jobs.ts';
import { commit, decideWrites } from '../../store/core/commit.ts';
import type { Reader } from '../../store/core/reader.ts';
import { breakLock, dropKept, type HeldLock, heldLocks } from '../../store/runs/locks.ts';
import { findRun } from '../../store/runs/runs.ts';

/** API handlers for jobs and locks. */
export const jobHandlers = ({
  database,
}: Services): Handlers<'jobs.list' | 'jobs.settle' | 'locks.list' | 'locks.release'> => ({
  'jobs.list': async () =>
    (await jobRecords(database)).map(({ site, use, job, state, key, run, host, at }) => ({
      ...{ site, use, job, state, key, run, host, at },
    })),
  'jobs.settle': async (input, { operator }) => {
    const record = await findJob(database, input);
    const check = decideWrites(async (reader) => {
      await refuseIfRunning(reader, await findJob(reader, input));
      return [];
    });
    const subject = `${record.site} ${record.use}.${record.job}`;
    await commit(
      database,
      check,
      recordAuditEntry({ operator, verb: `jobs.${input.as}`, subject }),
      recordJobEnd(record, input.as === 'done' ? 'succeeded' : 'failed'),
      dropKept(record.site, jobId(record.use, record.job)),
    );
    return { site: record.site };
  },
  'locks.list': async () =>
    (await heldLocks(database)).map(({ name, site, run, holder, since, open }) => ({
      name,
      site,
      run,
      holder,
      since,
      open,
    })),
  'locks.release': async ({ name, site }, { operator }) => {
    const matches = (await heldLocks(database)).filter(
      (lock) => lock.name === name && (site ?? lock.site) === lock.site,
    );
    // A lock that is in use cannot be released, so it does not make the choice ambiguous.
    const kept = matches.filter(({ open }) => !open);
    if (kept.length > 1) throw ambiguousLock(kept);
    const held = kept[0] ?? matches[0];
    if (held?.open === true) throw stillHeld(held);
    const auditEntry = { operator, verb: 'locks.release', subject: name };
    // A run may take the lock before this commit.
    const checkAgain = decideWrites(async (reader) => {
      const taken = (await heldLocks(reader)).find(
        (lock) => lock.name === name && lock.site === held?.site && lock.open,
      );
      if (taken !== undefined) throw stillHeld(taken);
      return [];
    });
    const [, released] = await commit(
      database,
      checkAgain,
      breakLock(name, held?.site ?? ''),
      recordAuditEntry(auditEntry),
    );
    return { released };
  },
});

const ambiguousLock = (locks: readonly HeldLock[]): ControllerError =>
  new ControllerError(
    'ambiguous',
    `more than one site holds ${locks[0]?.name}: ${locks.map(({ site }) => site).join(', ')}`,
    {
      hint: 'choose one with --site-name',
    },
  );

async function findJob(database: Reader, { use, job, site }: Input<'jobs.settle'>): Promise<JobRecord> {
  const found = (await jobRecords(database)).filter(
    (candidate) => candidate.use === use && candidate.job === job && (site === null || candidate.site === site),
  );
  const [record, another] = found;
  const hint = 'list jobs with: controller jobs';
  if (record === undefined) throw new ControllerError('no_job', `unknown job ${use}.${job}`, { hint });
  if (another === undefined) return record;
  const sites = found.map((candidate) => candidate.site).join(', ');
  throw new ControllerError('ambiguous', `job ${use}.${job} exists in more than one site: ${sites}`, {
    hint: 'choose one with --site-name',
  });
}

/** A job cannot be settled manually while its run is in progress, because the run will record the result. */
async function refuseIfRunning(database: Reader, { run, use, job, state }: JobRecord): Promise<void> {
  if (state !== 'begun' || (await findRun(database, run))?.finished !== null) return;
  throw new ControllerError('job_at_work', `${use}.${job} is still running in run ${run}`, {
    hint: `follow it with: controller runs show ${run} --follow`,
  });
}

const stillHeld = ({ name, run, site }: HeldLock): ControllerError =>
  new ControllerError('lock_held', `${name} is held by run ${run} of ${site}, which is still running`, {
    hint: `cancel that run first: controller runs cancel ${run}`,
  });
