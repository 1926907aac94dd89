import { ConnectionError, diagnostic, ProgramError } from '@rolecall/roles/program';
import { escapeName } from '../api/client.ts';
import { field, flag } from '../api/decode.ts';
import { failureOf, orUnknown, ReplyError, succeeds } from '../api/errors.ts';
import { OUTLAST_ELECTION } from '../cluster/cluster-settings.ts';
import { type Session, withCleanup } from '../session.ts';
import { checkCopyable, type Definition, readDefinition } from './definition.ts';
import { copyDocuments, countDocuments, deleteExtraDocuments, type IndexPair } from './documents.ts';
import { request } from './request.ts';

/** In one atomic step, deletes the original and gives its name and aliases to the copy. */
async function switchToCopy(session: Session, { name, aliases }: Definition, index: string): Promise<void> {
  const moved = [...aliases].map(([alias, options]) => ({
    add: { index, alias, ...Object.fromEntries(options.members) },
  }));
  const actions = [{ remove_index: { index: name } }, { add: { index, alias: name } }, ...moved];
  await request(session, 'POST', '/_aliases', { actions });
}

/** Blocks writes, and makes the copy equal to the original. */
async function finishCopy(session: Session, pair: IndexPair, remaining: object) {
  const { original, copy } = pair;
  // Unlike the setting, this waits for the writes that are under way.
  const block = await request(session, 'PUT', `/${escapeName(original)}/_block/write`);
  if (!block.decode(field('shards_acknowledged', flag)))
    throw new ProgramError(`not every shard of ${original} confirmed the block`);
  const definition = await readDefinition(session, original);
  if (definition.name !== original)
    throw new ProgramError(`${original} was replaced by ${definition.name} during the copy`);
  await checkCopyable(session, definition);
  // Clients may have added fields in the meantime.
  await request(session, 'PUT', `/${escapeName(copy)}/_mapping`, definition.mappings);
  const documents = await countDocuments(session, original);
  await copyDocuments(session, pair, remaining);
  if ((await countDocuments(session, copy)) !== documents) await deleteExtraDocuments(session, pair);
  if ((await countDocuments(session, copy)) !== documents)
    throw new ProgramError(`${copy} does not have the ${documents} documents of ${original}, which stays in use`);
  return { definition, documents };
}

/** If the switch succeeded, this reaches the copy and changes nothing. */
async function unblockWrites(session: Session, name: string): Promise<void> {
  const unblock = async (): Promise<void> => {
    const reply = await request(session, 'PUT', `/${escapeName(name)}/_settings`, { 'index.blocks.write': null });
    if (!reply.decode(field('acknowledged', flag))) throw new ReplyError('the cluster did not acknowledge the setting');
  };
  if (!(await succeeds(session.retry(unblock, OUTLAST_ELECTION))))
    session.warn(diagnostic('writes_blocked', `writes to ${name} are still blocked`));
}

/** Copies the `remaining` documents while writes are blocked, and switches. Returns the number of documents. */
export function replaceOriginal(session: Session, pair: IndexPair, remaining: object): Promise<number> {
  const { original, copy } = pair;
  // A switch without a reply may still happen, and would then delete whatever clients have written since.
  let maySwitchLater = false;
  const hasSwitched = async () => (await orUnknown(readDefinition(session, original)))?.name === copy;
  const replace = async (): Promise<number> => {
    const { definition, documents } = await finishCopy(session, pair, remaining);
    const failure = await failureOf(switchToCopy(session, definition, copy));
    if (failure === undefined) return documents;
    if (!(failure instanceof ConnectionError && failure.wasSent)) throw failure;
    maySwitchLater = true;
    await session.until(`${original} is an alias of ${copy}`, hasSwitched, { timeout: '1m' });
    maySwitchLater = false;
    return documents;
  };
  return withCleanup(replace, async () => {
    if (!maySwitchLater) return unblockWrites(session, original);
    session.warn(
      diagnostic(
        'writes_blocked',
        `writes to ${original} stay blocked, because the switch may still happen`,
        `once ${session.settings.name} responds, repeat this command`,
      ),
    );
  });
}
