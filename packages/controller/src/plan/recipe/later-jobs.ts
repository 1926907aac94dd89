import { RecipeName } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Services } from '../../contract/services.ts';
import { jobRecords } from '../../store/applied/jobs.ts';
import { dateText } from '../../stored-backups/repository-rows.ts';

const MAX_LISTED = 5;

const TICKET = /^\d{8}-\d{6}-[a-z0-9]{5}$/;

/** A role's own job may have a name such as `upgrade-schema` too, but only a step has a ticket as its key. */
const isRecipeStep = (job: string, key: string): boolean =>
  TICKET.test(key) && RecipeName.options.some((recipe) => job.startsWith(`${recipe}-`));

/**
 * Warns about the jobs that succeeded after a backup was taken. A restore undoes their work, but their recorded keys
 * keep them from running again. A migration usually belongs to another use than its database, so this covers the site.
 * If the age of the restored data is unknown, it lists the latest jobs with their dates.
 */
export async function laterJobWarnings(
  { database, scope }: Pick<Services, 'database' | 'scope'>,
  site: string,
  taken: number | undefined,
): Promise<readonly string[]> {
  const jobs = (await jobRecords(database))
    .filter((record) => record.site === site && record.state === 'succeeded' && record.at > (taken ?? 0))
    .filter(
      ({ job, key, host }) => key !== null && !isRecipeStep(job, key) && host !== null && (scope?.sees(host) ?? true),
    )
    .sort((a, b) => b.at - a.at);
  const [latest] = jobs;
  if (latest === undefined) return [];
  const names = jobs.map(({ use, job, at }) => `${use}.${job}${taken === undefined ? ` (${dateText(at)})` : ''}`);
  const when = taken === undefined ? 'may be newer than' : 'are newer than';
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  const message = `these jobs ${when} the restored data, and still count as done unless they have a \`done\` query: ${names.slice(0, MAX_LISTED).join(', ')}${more}`;
  const hint = `after the restore, repeat any whose changes are missing, for example: controller jobs retry ${latest.use}.${latest.job}`;
  return [diagnostic('jobs_newer_than_backup', message, hint)];
}
