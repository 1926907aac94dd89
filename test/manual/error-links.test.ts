import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { EXPLAINED_CODES, manualPathFor } from '@rolecall/protocol/manual';
import { anchorOf, headingsOf } from '../../publish/manual/markdown.ts';
import { collectManual } from '../../publish/manual/pages.ts';
import { projectFiles, ROOT } from '../runner/files.ts';

const codes = Object.values(EXPLAINED_CODES).flat();

test('every error links to a page and heading of the manual', () => {
  const targets = [...collectManual(ROOT).pages].flatMap(([route, { markdown }]) => [
    `/manual${route}`,
    ...headingsOf(markdown).map((heading) => `/manual${route}#${anchorOf(heading)}`),
  ]);
  expect(codes.map((code) => manualPathFor(code) ?? code).filter((path) => !targets.includes(path))).toEqual([]);
});

test('every linked code is listed once, and occurs in the source', () => {
  const source = projectFiles()
    .filter(
      (file) =>
        /^packages\/(agent|cli|controller|protocol|resources)\/src\/[^.]+\.ts$/.test(file) &&
        file !== 'packages/protocol/src/manual.ts',
    )
    .map((file) => readFileSync(join(ROOT, file), 'utf8'))
    .join('\n');
  expect([...new Set(codes)].filter((code) => source.includes(`'${code}'`))).toEqual(codes);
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
