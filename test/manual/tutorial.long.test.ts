import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { out, startFleet } from '../fleet/harness/fleet.ts';
import { longTest, outputOf } from '../fleet/harness/one-role.ts';

const PAGE = readFileSync(join(import.meta.dirname, '../../docs/tutorial.md'), 'utf8');
const SITE = /```ts\n(.*?)```/s.exec(PAGE)?.[1] ?? '';

longTest("the tutorial's mistake stops at the canary, and the printed command rolls it back", async () => {
  await using fleet = await startFleet({ hosts: ['web-1', 'web-2', 'web-3'], cachedPackages: ['nginx'] });
  using directory = mkdtempDisposableSync(join(tmpdir(), 'tutorial-'));
  const site = join(directory.path, 'site.ts');
  const pages = () => Promise.all(fleet.lab.hosts.map((host) => out(host, 'curl', '-s', 'http://127.0.0.1/')));
  writeFileSync(site, SITE);
  await outputOf(fleet, 'apply', site, '--yes');

  writeFileSync(site, SITE.replace('0o644', '0o600'));
  const failed = await fleet.cli(['apply', site, '--yes']);
  expect(failed.exitCode).not.toBe(0);
  expect(await pages()).toEqual([expect.stringContaining('403'), 'Hello\n', 'Hello\n']);

  const [, hint = ''] = /^roll back with: controller (.*)$/m.exec(failed.stdout) ?? [];
  await outputOf(fleet, ...hint.split(' '), '--yes');
  expect(await pages()).toEqual(['Hello\n', 'Hello\n', 'Hello\n']);
  writeFileSync(site, SITE);
  expect(await fleet.cli(['plan', site, '--detailed-exitcode'])).toMatchObject({ exitCode: 0 });
});
