// Started by answer-calls.py. Evaluates a site for the hosts on the first line of stdin. Each call that needs Ansible is
// a line on stdout, and its answer a line on stdin. Both block, because Jinja is evaluated synchronously.
import { readSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { HostName, JsonObject, SiteDocument } from '@rolecall/protocol';
import { evaluate } from '@rolecall/roles/testing';
import { useAnswers } from '../../jinja/foreign.ts';
import { collectTaskErrors } from '../../task-errors.ts';
import type { KnownHost } from './answer-calls.ts';

const buffer = Buffer.alloc(64 * 1024);

/** The lines are ASCII, and only one is ever pending. */
function readLine(): string {
  let line = '';
  while (!line.endsWith('\n')) {
    const length = readSync(0, buffer);
    if (length === 0) process.exit(1);
    line += buffer.toString('ascii', 0, length);
  }
  return line;
}

const hosts = new Map((JSON.parse(readLine()) as KnownHost[]).map((host) => [host.name, host]));
const answers = new Map<string, string>();
useAnswers((key, call) => {
  if (!answers.has(key)) {
    writeFileSync(1, `${key} ${call}\n`);
    answers.set(key, readLine());
  }
  return answers.get(key);
});

const call = evaluate((await import(pathToFileURL(process.argv[2] ?? '').href)).default);
const site = call({ call: 'site' }) as unknown as SiteDocument;
// The first part of a play evaluates all of its tasks.
for (const { use, select, params: given } of site.uses.filter(({ params }) => !params.part)) {
  const peers = (select.by === 'name' ? select.hosts : [])
    .toSorted()
    .flatMap((name) => hosts.get(name) ?? [])
    .map((host) => {
      const declared = site.hosts[host.name as HostName];
      return { ...host, address: declared?.address ?? host.address, labels: declared?.labels ?? {} };
    });
  const params = call({ call: 'params', use, params: given }) as JsonObject;
  const input = { use, params, peers, record: null, decided: { answers: {} } };
  // The plan reports the errors.
  for (const { name } of peers) collectTaskErrors(() => call({ call: 'resources', ...input, host: name }));
}
