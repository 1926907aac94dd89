import type { Facts, HostName, Json, Sha256 } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { excluded, inChunks, isIn } from '../core/sql.ts';
import { defineBulkWrite } from '../core/write.ts';
import { diffFacts } from '../fact-values/difference.ts';
import { recordFactChanges } from './fact-history.ts';
import { reindexFacts } from './fact-index.ts';

/** The facts that a host last reported, and when (epoch milliseconds). */
export interface StoredFacts {
  readonly hash: Sha256;
  readonly at: number;
  readonly facts: Facts;
}

const documentRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('facts')
      .select(['host', 'hash', 'at', 'document'])
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

const summaryRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('facts')
      .select(['host', 'hash', 'at'])
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

export async function factsOf(reader: Reader, host: string): Promise<StoredFacts | undefined> {
  const [row] = await documentRows(reader, host);
  return row && { hash: row.hash as Sha256, at: row.at, facts: JSON.parse(row.document) as Facts };
}

/** How long parsed facts are kept after their last use, and how many characters of JSON at most. */
const SHARED_MS = 30_000;
const MAX_SHARED_LENGTH = 64 * 1024 ** 2;

const shared = new Map<string, { readonly document: string; readonly facts: Facts }>();
let sharedLength = 0;
let expiry: NodeJS.Timeout | undefined;

function forgetSharedFacts(): void {
  shared.clear();
  sharedLength = 0;
  expiry = undefined;
}

/**
 * Like `factsOf`, for plans and applies, which read every host's facts several times. It always reads the store, but does
 * not parse the same document again. The result must not be changed.
 */
export async function sharedFactsOf(reader: Reader, host: string): Promise<Facts | undefined> {
  const document = (await documentRows(reader, host))[0]?.document;
  if (document === undefined) return undefined;
  expiry = expiry?.refresh() ?? setTimeout(forgetSharedFacts, SHARED_MS).unref();
  const known = shared.get(host);
  if (known?.document === document) return known.facts;
  const facts = JSON.parse(document) as Facts;
  const length = sharedLength + document.length - (known?.document.length ?? 0);
  if (length <= MAX_SHARED_LENGTH) {
    shared.set(host, { document, facts });
    sharedLength = length;
  }
  return facts;
}

/** Returns when the host last reported its facts. */
export const factsAt = async (reader: Reader, host: string): Promise<number | undefined> =>
  (await summaryRows(reader, host))[0]?.at;

export const factsHashOf = async (reader: Reader, host: string): Promise<Sha256 | undefined> =>
  (await summaryRows(reader, host))[0]?.hash as Sha256 | undefined;

/** Drops the usage metrics, which change constantly and are not kept in the history. */
const withoutUsage = ({ usage: _, ...facts }: Partial<Facts>) => facts as { readonly [group: string]: Json };

/** Replaces a host's facts, reindexes their scalar values and records the changes. */
export const putFacts = defineBulkWrite<[host: HostName, hash: Sha256, facts: Facts]>(
  { key: (host) => `host ${host}`, weight: 40 },
  async (transaction, calls) => {
    const updates = await Promise.all(
      calls.map(async ([host, , after]) => ({ host, before: (await factsOf(transaction, host))?.facts ?? {}, after })),
    );
    await recordFactChanges(
      transaction,
      updates.map(({ host, before, after }) => ({
        host,
        changes: diffFacts(withoutUsage(before), withoutUsage(after)),
      })),
    );
    const rows = calls.map(([host, hash, facts]) => ({ host, hash, at: Date.now(), document: JSON.stringify(facts) }));
    await inChunks(rows, (chunk) =>
      transaction.query
        .insertInto('facts')
        .values(chunk)
        .onConflict((conflict) => conflict.column('host').doUpdateSet(excluded('hash', 'at', 'document'))),
    );
    await reindexFacts(
      transaction,
      updates.map(({ host, before, after }) => ({ host, before: before as Json, after: after as Json })),
    );
  },
);
