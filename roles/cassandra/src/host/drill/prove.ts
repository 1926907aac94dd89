import { ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { compare } from './compare.ts';
import { measure } from './measure.ts';
import { mayHaveDisappeared, partitionsFile } from './partition.ts';

const MAX_EXAMPLES = 20;

async function countPartitions(context: Context, archives: readonly string[]) {
  const totals = {
    tables: new Set<string>(),
    partitions: 0,
    rows: 0,
    deleted: 0,
    missing: 0,
    examples: [] as string[],
  };
  for await (const [partition, found] of compare(context, archives)) {
    const { table, key, rows } = partition;
    totals.tables.add(table);
    totals.rows += found;
    if (found > 0) totals.partitions++;
    if (mayHaveDisappeared(partition)) {
      if (found === 0) totals.deleted++;
    } else if (found < Math.max(1, rows) && ++totals.missing <= MAX_EXAMPLES) {
      totals.examples.push(`${table}: the backup has ${rows} rows with the key ${key}, but the cluster has ${found}`);
    }
  }
  return totals;
}

export async function verify(context: Context, archives: readonly string[]): Promise<void> {
  const unmeasured = archives.find((archive) => !context.streams.exists(partitionsFile(archive)));
  if (unmeasured !== undefined) throw new ProgramError(`the backup of ${unmeasured} has not been measured`);
  const { tables, partitions, rows, deleted, missing, examples } = await countPartitions(context, archives);
  if (missing > 0)
    throw new ProgramError([...examples, `${missing} partitions of the backup were not restored correctly`].join('\n'));
  if (partitions + deleted === 0) throw new ProgramError('the backup is empty');
  // The backup of a large member has several parts.
  const members = new Set(archives.map((archive) => archive.replace(/\.\d+-of-\d+(\.tar)?$/, '.tar')));
  const summary = `${partitions} partitions with ${rows} rows in ${tables.size} tables, of ${members.size} former members, from all copies`;
  context.print(deleted > 0 ? `${summary}; ${deleted} more were deleted, or have expired` : summary);
}

/** `cassandra-prove`: lists the data in each archive of a backup, then verifies that the cluster serves all of it. */
export async function prove(context: Context): Promise<void> {
  const [task, archive, ...more] = context.args;
  if (task === 'measure' && archive !== undefined && more.length === 0) return measure(context, archive);
  if (task === 'all' && archive !== undefined) return verify(context, [archive, ...more]);
  throw new ProgramError('usage: cassandra-prove measure FILE | all FILE…');
}
