import { RecipeName } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { jobRecords } from '../../store/applied/jobs.ts';

const MAX_LISTED = 5;

const isRecipeStep = (job: string): boolean => RecipeName.options.some((recipe) => job.startsWith(`${recipe}-`));

/**
 * Warns about the jobs that succeeded after a backup was taken. A restore undoes their work, but their recorded keys
 * keep them from running again. A migration usually belongs to another use than its database, so this covers the site.
 */
export async function laterJobWarnings(
  { database, scope }: Pick<Services, 'database' | 'scope'>,
  site: string,
  taken: number,
): Promise<readonly string[]> {
  const names = (await jobRecords(database))
    .filter((record) => record.site === site && record.state === 'succeeded' && record.at > taken)
    .filter(({ job, key, host }) => key !== null && !isRecipeStep(job) && host !== null && (scope?.sees(host) ?? true))
    .map(({ use, job }) => `${use}.${job}`);
  if (names.length === 0) return [];
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  return [
    `warning: these jobs ran after the backup, and still count as done unless they have a \`done\` query: ${names.slice(0, MAX_LISTED).join(', ')}${more}. After the restore, repeat any that changed this data, for example: controller jobs retry ${names[0]}`,
  ];
}
