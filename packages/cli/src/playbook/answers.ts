import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { answerCalls, type KnownHost } from '@rolecall/ansible/convert';
import type { Client } from '../client/client.ts';
import { writeToCache } from './cache.ts';
import { siteHooks } from './conversion.ts';
import type { ConvertedPlaybook } from './convert-playbook.ts';

/**
 * Returns the site to plan. If the playbook has filters or lookups that need Ansible, that is a copy with their results.
 * @throws UnreadableFile
 */
export async function siteWithAnswers(client: Client, { site, plugins, hosts }: ConvertedPlaybook): Promise<string> {
  if (plugins === undefined) return site;
  const names = new Set(hosts.values());
  const known: KnownHost[] = [];
  for (const { name, address, os } of await client.call('hosts.list', {})) {
    // A host without an OS has not reported its facts yet.
    if (!names.has(name) || os === null) continue;
    // A plan does not have these facts either.
    const { usage: _, services: __, packages: ___, ...facts } = (await client.call('facts.get', { host: name })).facts;
    known.push({ name, address, facts: facts as KnownHost['facts'] });
  }
  const { directory } = writeToCache((into) => {
    cpSync(dirname(site), into, { recursive: true });
    answerCalls(join(into, 'site.ts'), plugins, known, siteHooks());
  });
  return join(directory, 'site.ts');
}
