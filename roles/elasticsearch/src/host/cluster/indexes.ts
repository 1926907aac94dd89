import { ProgramError } from '@rolecall/roles/program';
import { INDICES } from '../../paths.ts';
import { escapeName } from '../api/client.ts';
import { failureOf, succeeds } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { waitUntilHealthy } from './health.ts';
import { checkJoined } from './nodes.ts';
import { waitForServer } from './server.ts';

/** Also returns false if the node does not reply. That is safe, because the server never creates an index twice. */
export const isKnownIndex = ({ client }: Session, name: string): Promise<boolean> =>
  succeeds(client.send('HEAD', `/${escapeName(name)}`, { timeoutMs: 4_000 }));

export async function hasDeclaredIndexes(session: Session): Promise<boolean> {
  await checkJoined(session.client);
  for (const name of session.settings.indexes) if (!(await isKnownIndex(session, name))) return false;
  return true;
}

async function createIndex(session: Session, name: string): Promise<void> {
  const file = `${INDICES}/${name}.json`;
  const definition = await session.files.read(file);
  if (definition === undefined) throw new ProgramError(`${file} is missing: apply the site`);
  const path = `/${escapeName(name)}${session.settings.hasMappingTypes ? '?include_type_name=false' : ''}`;
  const failure = await failureOf(
    session.client.send('PUT', path, { body: Buffer.from(definition), timeoutMs: 60_000 }),
  );
  if (!(await isKnownIndex(session, name)))
    throw new ProgramError(`could not create index ${name}: ${failure?.message ?? 'the node does not report it'}`);
  session.print(`created ${name}`);
}

export async function createDeclaredIndexes(session: Session): Promise<void> {
  await waitForServer(session, 'found no master', () => checkJoined(session.client));
  for (const name of session.settings.indexes)
    if (!(await isKnownIndex(session, name))) await createIndex(session, name);
  await waitUntilHealthy(session, 1);
}
