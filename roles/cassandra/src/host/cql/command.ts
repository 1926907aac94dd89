import { parseArgs } from 'node:util';
import { messageOf, ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { records } from '../records.ts';
import { formatCell } from './format.ts';
import { selectKeys } from './queries.ts';
import { waitForSchemaAgreement } from './schema-agreement.ts';
import { CONSISTENCY, type Consistency, ServerError } from './session.ts';

const OPTIONS = {
  host: { type: 'string' },
  consistency: { type: 'string', default: 'LOCAL_QUORUM' },
  login: { type: 'string' },
  ping: { type: 'boolean' },
  /** Statements and rows end with a NUL byte instead of a newline. */
  zero: { type: 'boolean' },
  /** Each row is a partition key, and is printed in SSTable encoding. Results are paged. */
  keys: { type: 'boolean' },
  /** An ALTER TABLE may fail because it has been done before. */
  repeated: { type: 'boolean' },
  /** Do not wait for a schema change to reach the other members. */
  'no-wait': { type: 'boolean' },
} as const;

function parseOptions(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS }).values;
  } catch (error) {
    throw new ProgramError(`cassandra-cql: unknown option or missing value: ${messageOf(error)}`);
  }
}

const isConsistency = (level: string): level is Consistency => Object.hasOwn(CONSISTENCY, level);

export const isAlreadyDone = (statement: string, error: unknown): boolean =>
  statement.startsWith('ALTER TABLE ') &&
  error instanceof ServerError &&
  /was not found in table|conflicts with an existing column/.test(error.message);

/** `cassandra-cql`: runs one statement per line of input, and prints tab-separated rows. Stops at the first error. */
export async function cql(context: Context): Promise<void> {
  const { args, streams, connect, ping } = context;
  const { consistency, ...options } = parseOptions(args);
  if (!isConsistency(consistency)) throw new ProgramError(`cassandra-cql: unknown consistency level ${consistency}`);
  if (options.ping) return ping(options.host);
  const terminator = options.zero ? '\0' : '\n';
  using session = await connect(options);
  async function run(statement: string, level: Consistency): Promise<void> {
    if (options.keys) {
      for await (const keys of selectKeys(session, statement, level, terminator)) await streams.stdout(keys);
    } else {
      const { rows, changedSchema } = await session.send({ statement, consistency: level });
      for (const row of rows) await streams.stdout(row.map(formatCell).join('\t') + terminator);
      if (changedSchema && !options['no-wait']) await waitForSchemaAgreement(context, session);
    }
  }
  for await (const statement of records(streams.stdin(), terminator)) {
    if (statement === '') continue;
    await run(statement, consistency).catch((error: unknown) => {
      if (!options.repeated || !isAlreadyDone(statement, error)) throw error;
    });
  }
}
