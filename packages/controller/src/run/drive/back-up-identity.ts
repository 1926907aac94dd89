import { createHash } from 'node:crypto';
import {
  type InstanceId,
  type RunEventOf,
  SecretName,
  Sha256,
  type SiteDocument,
  type UseName,
} from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { z } from 'zod';
import { askHost } from '../../agents/hub/ask-host.ts';
import type { Services } from '../../contract/services.ts';
import { identityPaths } from '../../plan/index.ts';
import { warned } from '../../plan/notes.ts';
import type { PreparedStep } from '../../plan/prepared.ts';
import { identitiesOf, recordIdentityFile } from '../../store/applied/identities.ts';
import { commit } from '../../store/core/commit.ts';

/** A host's answer to a query for a file's bytes. */
const FileBytes = z.object({ mode: z.int(), owner: z.string(), group: z.string(), sha256: Sha256, base64: z.base64() });

/**
 * Backs up an instance's identity files the first time it is up. Existing backups are never overwritten. Returns a note
 * for each file that could not be backed up, so that the operator finds out before it is needed. `step` is the recipe
 * step that applied the instance, if any.
 */
export async function backUpIdentity(
  services: Services,
  site: SiteDocument,
  instance: InstanceId,
  step?: PreparedStep,
): Promise<readonly RunEventOf<'noted'>[]> {
  const { use, host } = partsOfInstance(instance);
  const listed = identityPaths(site, use);
  if (listed.length === 0) return [];
  const from = predecessorOf(use, step);
  if (from !== undefined) await inherit(services, site.name, instance, from);
  const backedUp = new Set((await identitiesOf(services.database, site.name, [instance])).map(({ path }) => path));
  const paths = listed.filter((path) => !backedUp.has(path));
  if (paths.length === 0) return [];
  const answers = await askHost(
    services,
    host,
    paths.map((path) => ({ ask: 'file', path, as: 'bytes' })),
  );
  const notes: RunEventOf<'noted'>[] = [];
  for (const [i, path] of paths.entries()) {
    const answer = answers[i];
    const file = answer?.is === 'value' ? FileBytes.safeParse(answer.value).data : undefined;
    const why =
      answer?.is === 'absent' || answer?.is === 'unknown'
        ? answer.reason
        : file === undefined
          ? `${host} did not respond`
          : await backUp(services, site.name, instance, path, file);
    const text = diagnostic('identity_not_backed_up', `identity file ${path} was not backed up: ${why}`);
    if (why !== undefined) notes.push(warned(instance, text));
  }
  return notes;
}

/** Returns the member that this instance replaced. */
function predecessorOf(use: UseName, { document }: Partial<PreparedStep> = {}): InstanceId | undefined {
  return document?.does === 'apply' && document.becomes !== null ? instanceId(use, document.becomes) : undefined;
}

/**
 * Copies the predecessor's backups. Their contents reached the new host as secrets, so its agent would redact them if
 * they were read back.
 */
async function inherit(
  { database, secrets }: Services,
  site: string,
  instance: InstanceId,
  from: InstanceId,
): Promise<void> {
  for (const identity of await identitiesOf(database, site, [from])) {
    const content = secrets.look(identity.secret, (value) => value);
    if (content === undefined || from === instance) continue;
    const secret = nameFor(site, instance, identity.path);
    await secrets.set(secret, content);
    await commit(database, recordIdentityFile({ ...identity, instance, secret }));
  }
}

function nameFor(site: string, instance: InstanceId, path: string): SecretName {
  const { use, host } = partsOfInstance(instance);
  const id = createHash('sha256').update(path).digest('hex').slice(0, 12);
  return SecretName.parse(`identity/${site}/${use}/${host}/${id}`);
}

/** Stores one identity file. Returns the reason if it cannot be stored. */
async function backUp(
  { database, secrets }: Services,
  site: string,
  instance: InstanceId,
  path: string,
  { base64, ...found }: z.infer<typeof FileBytes>,
): Promise<string | undefined> {
  const bytes = Buffer.from(base64, 'base64');
  if (createHash('sha256').update(bytes).digest('hex') !== found.sha256) return "it contains one of the site's secrets";
  if (bytes.length === 0) return 'it is empty';
  const secret = nameFor(site, instance, path);
  await secrets.set(secret, base64);
  await commit(database, recordIdentityFile({ site, instance, path, secret, ...found }));
  return undefined;
}
