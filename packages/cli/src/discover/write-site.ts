import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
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
  if ((await client.call('drift.list', {})).some(({ site }) => site === name))
    throw new ControllerError('exists', `a site named ${name} is already applied`, { hint });
  return name;
}

/** Stores the site's secrets on the controller, and then writes its files. Nothing is overwritten. */
export async function writeSite(client: Client, directory: string, { files, secrets }: GeneratedSite): Promise<void> {
  const taken = (await client.call('secrets.list', {})).find(({ name }) => secrets.has(name));
  if (taken !== undefined)
    throw new ControllerError('exists', `the secret ${taken.name} already exists`, {
      hint: 'choose a different directory, or remove the secret',
    });
  for (const [name, value] of secrets)
    await client.call('secrets.set', { name: name as SecretName, value: Buffer.from(value).toString('base64') });
  for (const [name, content] of new Map(files).set('package.json', '{ "private": true, "type": "module" }\n')) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { flag: 'wx' });
  }
}
