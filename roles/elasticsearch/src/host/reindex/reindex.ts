import { ProgramError } from '@rolecall/roles/program';
import { CONFIG } from '../../paths.ts';
import { escapeName, runningVersion } from '../api/client.ts';
import { field, integer, listOf, mapOf, text } from '../api/decode.ts';
import { failureOf, hasStatus } from '../api/errors.ts';
import { waitUntilHealthy, whyUnhealthy } from '../cluster/health.ts';
import { isKnownIndex } from '../cluster/indexes.ts';
import type { Session } from '../session.ts';
import { checkCopyable, copyOf, type Definition, hasBlock, readDefinition } from './definition.ts';
import { copyDocuments, countDocuments, type IndexPair } from './documents.ts';
import { request } from './request.ts';
import { replaceOriginal } from './switch.ts';

/** Holds the ID of an unfinished copy. */
const ATTEMPT = `${CONFIG}/reindex-attempt`;
const ALL_DOCUMENTS = { match_all: {} };

async function indexId(session: Session, name: string): Promise<string> {
  const reply = await request(session, 'GET', `/${escapeName(name)}/_settings/index.uuid?flat_settings=true`);
  return reply.member(name).member('settings').member('index.uuid').decode(text);
}

/** A copy from an interrupted attempt is replaced. Any other index of that name is left alone. */
async function createCopy(session: Session, definition: Definition, copy: string): Promise<void> {
  const path = `/${escapeName(copy)}`;
  if (await isKnownIndex(session, copy)) {
    if ((await session.files.read(ATTEMPT))?.trim() !== (await indexId(session, copy)))
      throw new ProgramError(`${copy} already exists. If it is left from an attempt on another node, delete it`);
    await request(session, 'DELETE', path);
  }
  await request(session, 'PUT', path, copyOf(definition));
  await session.files.write(ATTEMPT, `${await indexId(session, copy)}\n`, { mode: 0o644 });
  // An index template may have added aliases, through which clients would see each document twice.
  const failure = await failureOf(request(session, 'DELETE', `${path}/_alias/*`));
  if (failure !== undefined && !hasStatus(failure, 404)) throw failure;
}

/** Returns a sequence number up to which every copy of every shard has all operations. */
async function readCheckpoint(session: Session, name: string): Promise<number> {
  const path = `/${escapeName(name)}/_stats/docs?level=shards&filter_path=_shards,**.global_checkpoint`;
  const reply = await request(session, 'GET', path);
  const Checkpoints = field('shards', mapOf(listOf(field('seq_no.global_checkpoint', integer))));
  const checkpoints = [...reply.member('indices').member(name).decode(Checkpoints).values()].flat();
  if (checkpoints.length === 0 || reply.decode(field('_shards.failed', integer)) > 0)
    throw new ProgramError(`not every shard of ${name} reported its checkpoint`);
  return Math.min(...checkpoints);
}

/** Returns a query for the documents that clients may have changed in the meantime. */
async function copyWhileWritable(session: Session, pair: IndexPair): Promise<object> {
  const checkpoint = await readCheckpoint(session, pair.original);
  session.print(
    `Copying ${await countDocuments(session, pair.original)} documents from ${pair.original} to ${pair.copy}.`,
  );
  await copyDocuments(session, pair, ALL_DOCUMENTS);
  return { range: { _seq_no: { gt: checkpoint } } };
}

/**
 * Replaces an index with a copy in the running version's format, which the next major version can open. Copies the
 * documents while clients write, then blocks writes to copy what has changed. With "blocked", it blocks them throughout.
 */
export async function reindex(session: Session, target: string, mode = ''): Promise<void> {
  if (mode !== '' && mode !== 'blocked') throw new ProgramError('usage: reindex INDEX [blocked]');
  const definition = await readDefinition(session, target);
  const major = Number.parseInt(await runningVersion(session.client), 10);
  if (major === 6)
    throw new ProgramError(
      'this command needs Elasticsearch 7 or later. For an index from version 5, use POST /_reindex',
    );
  const original = definition.name;
  const copy = `${original.replace(/^(.*)-reindexed-v\d.*$/, '$1')}-reindexed-v${major}`;
  if (copy === original) return session.print(`${original} has already been reindexed.`);
  await checkCopyable(session, definition);
  if (hasBlock(definition))
    throw new ProgramError(
      `${original} has a block. Remove its settings index.blocks.* first, and add them again afterwards`,
    );
  const problem = await whyUnhealthy(session, 1);
  if (problem !== undefined) throw new ProgramError(`the cluster is not healthy: ${problem}`);

  await createCopy(session, definition, copy);
  const remaining = mode === 'blocked' ? ALL_DOCUMENTS : await copyWhileWritable(session, { original, copy });
  await waitUntilHealthy(session, 1);
  session.print(`Blocking writes to ${original}.`);
  const documents = await replaceOriginal(session, { original, copy }, remaining);
  await session.files.remove(ATTEMPT);
  session.print(`${original} is now an alias of ${copy}, with ${documents} documents.`);
}
