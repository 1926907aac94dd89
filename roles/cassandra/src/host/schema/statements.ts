import { ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { records } from '../records.ts';

const CREATE = /^CREATE (KEYSPACE|TYPE|TABLE|FUNCTION|AGGREGATE|(CUSTOM )?INDEX|MATERIALIZED VIEW) /;
/** 4.0 removed these options. It is also the release that added DESCRIBE. */
const REMOVED_OPTIONS = /\n\s*AND (dclocal_)?read_repair_chance = [\d.E-]+/g;

/** The statement is the fourth column. A table's dropped columns follow it, and become separate statements. */
export function statementsOf(row: string, maxReplicas: number, lacks: readonly string[]): string {
  let text = row.replace(/^([^\t]*\t){3}/, '');
  if (text.startsWith('CREATE KEYSPACE '))
    text = text.replace(/(?<=: ')\d+(?=')/g, (factor) => `${Math.min(Number(factor), maxReplicas)}`);
  if (!lacks.includes('describe')) text = text.replace(REMOVED_OPTIONS, '');
  return text.replace(CREATE, '$&IF NOT EXISTS ').replace(/;\n(ALTER TABLE \S+ (DROP|ADD) )/g, (_, start, action) => {
    const condition = action === 'ADD' ? 'IF NOT EXISTS ' : 'IF EXISTS ';
    return `;\0${start}${lacks.includes('alter-if') ? '' : condition}`;
  });
}

/** Converts the schema of a backup, on standard input, to repeatable statements for `cassandra-cql --zero`. */
export async function schemaStatements({ args: [maxReplicas = ''], settings, streams }: Context): Promise<void> {
  if (!/^[1-9]\d*$/.test(maxReplicas)) throw new ProgramError('usage: cassandra-admin schema-statements MAX_REPLICAS');
  for await (const row of records(streams.stdin(), '\0'))
    await streams.stdout(`${statementsOf(row, Number(maxReplicas), settings.lacks)}\0`);
}
