import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Client, RefusedError } from '../client/client.ts';
import type { GeneratedSite } from './generate.ts';

/** Returns the name for a new site in `directory`. Throws if the directory or the name is in use. */
export async function newSiteName(client: Client, directory: string): Promise<string> {
  const name = basename(resolve(directory));
  const hint = 'choose a different directory';
  if (existsSync(directory) && readdirSync(directory).length > 0)
    throw new ControllerError('exists', `${directory} is not empty`, { hint });
  if (!/^[a-z][a-z0-9-]{0,40}$/.test(name))
    throw new ControllerError(
      'usage',
      `"${name}" cannot be the name of a site. Use lowercase letters, digits and hyphens`,
      { hint },
    );
  // Applying a second site under the same name would remove the roles of the first.
  if (await isApplied(client, name))
    throw new ControllerError('exists', `a site named ${name} is already applied`, { hint });
  return name;
}

async function isApplied(client: Client, name: string): Promise<boolean> {
  if ((await client.call('drift.list', {})).some(({ site }) => site === name)) return true;
  // The list omits a site whose hosts the operator may not see.
  try {
    await client.call('sites.show', { site: name });
    return false;
  } catch (error) {
    if (!(error instanceof RefusedError) || !['no_site', 'not_allowed'].includes(error.code)) throw error;
    return error.code === 'not_allowed';
  }
}

/** Writes the site's files and stores its secrets on the controller. Nothing is overwritten, and a failure undoes both. */
export async function writeSite(client: Client, directory: string, { files, secrets }: GeneratedSite): Promise<void> {
  const taken = (await client.call('secrets.list', {})).find(({ name }) => secrets.has(name));
  if (taken !== undefined)
    throw new ControllerError('exists', `the secret ${taken.name} already exists`, {
      hint: 'choose a different directory, or remove the secret',
    });
  const created: string[] = [];
  const sent = new Set<string>();
  try {
    for (const [name, content] of new Map(files).set('package.json', '{ "private": true, "type": "module" }\n')) {
      const path = join(directory, name);
      const newDirectory = mkdirSync(dirname(path), { recursive: true });
      if (!existsSync(path)) created.push(newDirectory ?? path);
      writeFileSync(path, content, { flag: 'wx' });
    }
    for (const [name, value] of secrets) {
      // A call can take effect even if its response is lost.
      sent.add(name);
      await client.call('secrets.set', { name: name as SecretName, value: Buffer.from(value).toString('base64') });
    }
  } catch (error) {
    for (const path of created) rmSync(path, { recursive: true, force: true });
    if (sent.size > 0) await removeSecrets(client, sent, error as Error);
    throw error;
  }
}

async function removeSecrets(client: Client, names: ReadonlySet<string>, failure: Error): Promise<void> {
  try {
    for (const { name } of await client.call('secrets.list', {}))
      if (names.has(name)) await client.call('secrets.remove', { name });
  } catch {
    throw new ControllerError(
      'exists',
      `the site was not written: ${failure.message}. These secrets may still be stored: ${[...names].join(', ')}`,
      { hint: `before you retry, run: ${[...names].map((name) => `controller secrets remove ${name}`).join('; ')}` },
    );
  }
}
