import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Facts, HostName, RunEvent, Sha256 } from '@rolecall/protocol';
import { diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { commit } from '../../../store/core/commit.ts';
import { putFacts } from '../../../store/facts/facts.ts';
import { bedForEach } from '../../../testing/bed.ts';
import { Versions } from '../../../testing/versions.ts';

const bed = bedForEach();
const versions = new Versions(bed);

async function plan() {
  const bundled = await bundleSite(join(import.meta.dirname, '../../../testing/sites/warnings.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  return versions.plan({ bundle: await bed.controller.services.blobs.put(await bundled.content()) });
}

const warningsIn = (events: readonly RunEvent[]) =>
  diagnosticsOf(events.reduce((view, body, seq) => follow(view, { seq, at: 0, body }), emptyRun()))
    .filter(({ severity }) => severity === 'warning')
    .map(({ code, subject, hosts, accepted }) => ({ code, subject, hosts, accepted }));

const WARNINGS = [
  { code: 'shell_line', subject: 'shop', hosts: [] },
  { code: 'role_warning', subject: 'shop', hosts: [] },
  { code: 'shop.no_tls', subject: 'shop', hosts: ['a', 'b'], accepted: 'The proxy encrypts' },
];

test('a plan and its apply have each warning once, and accept only those that the site names', async () => {
  const planned = await plan();
  expect(warningsIn(await bed.controller.finished(planned))).toEqual(WARNINGS);
  expect(warningsIn(await bed.controller.finished(await versions.start(planned)))).toEqual(WARNINGS);
});

test('an instance that is planned during the apply gets the same warnings', async () => {
  const { database } = bed.controller;
  await database.run('DELETE FROM facts WHERE host = ?', 'c');
  const planned = await plan();
  expect(warningsIn(await bed.controller.finished(planned))).toEqual([]);
  const facts = { hostname: 'c', cpu: { unknown: 'x' }, mem: { unknown: 'x' }, net: { unknown: 'x' }, mounts: [] };
  await commit(database, putFacts('c' as HostName, '3'.repeat(64) as Sha256, facts as unknown as Facts));
  expect(warningsIn(await bed.controller.finished(await versions.start(planned)))).toEqual(WARNINGS);
});

test('every check in this directory is in the list', () => {
  const read = (file: string) => readFileSync(join(import.meta.dirname, file), 'utf8');
  const defined = readdirSync(import.meta.dirname).flatMap(
    (file) => /^export const (\w+): Check =/m.exec(read(file))?.[1] ?? [],
  );
  const listed = [...read('checks.ts').matchAll(/^ {2}(\w+),$/gm)].map(([, name]) => name);
  expect(defined.length).toBeGreaterThan(10);
  expect(listed).toEqual(expect.arrayContaining(defined));
});
