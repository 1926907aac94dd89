import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CodeEntry } from '@rolecall/protocol/codes/entry';
import { ERRORS } from '@rolecall/protocol/codes/errors';
import { WARNINGS } from '@rolecall/protocol/codes/warnings';
import { manualPathFor } from '@rolecall/protocol/manual';
import { anchorOf, headingsOf } from '../../publish/manual/markdown.ts';
import { collectManual } from '../../publish/manual/pages.ts';
import { projectFiles, ROOT } from '../runner/files.ts';

test('the manual has every page and heading that a code links to', () => {
  const targets = [...collectManual(ROOT).pages].flatMap(([route, { markdown }]) => [
    `/manual${route}`,
    ...headingsOf(markdown).map((heading) => `/manual${route}#${anchorOf(heading)}`),
  ]);
  const entries: readonly CodeEntry[] = [...Object.values(ERRORS), ...Object.values(WARNINGS)];
  expect(entries.filter(({ manual }) => manual !== undefined && !targets.includes(`/manual/${manual}`))).toEqual([]);
  expect(manualPathFor('lock_held')).toBe('/manual/how-to/roles/jobs-and-locks#locks');
});

test.each(['not_found', 'constructor', ''])('the code "%s" has no link', (code) => {
  expect(manualPathFor(code)).toBeUndefined();
});

test('every link in the web console leads to a page of the manual', () => {
  const routes = projectFiles()
    .filter((file) => /^packages\/web\/.*\.tsx$/.test(file))
    .flatMap((file) => [...readFileSync(join(ROOT, file), 'utf8').matchAll(/(?:manual|ManualLink page)="([^"]+)"/g)])
    .map(([, page]) => `/how-to/${page}`);
  expect(routes).toContain('/how-to/automate/runbooks');
  expect([...collectManual(ROOT).pages.keys()]).toEqual(expect.arrayContaining(routes));
});
