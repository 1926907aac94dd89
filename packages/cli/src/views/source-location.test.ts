import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ORIGINS_FILE, type Origins } from '@rolecall/protocol/origins';
import { showSource } from './source-location.ts';

const cache = mkdtempSync(join(tmpdir(), 'rolecall-origins-'));
afterAll(() => rmSync(cache, { recursive: true, force: true }));

const siteNamed = (digit: string): string => join(cache, 'playbooks', digit.repeat(20));
const cite = (site: string, line: number): string =>
  showSource({ file: join(site, 'roles/shop/role.ts'), line, column: 5 });

test('cites the YAML of a converted playbook', () => {
  const file = 'roles/shop/tasks/main.yml';
  const origins: Origins = {
    'roles/shop/role.ts': [
      { from: 10, file, line: 1 },
      { from: 20, file, line: 7 },
    ],
  };
  const site = siteNamed('a');
  mkdirSync(site, { recursive: true });
  writeFileSync(join(site, ORIGINS_FILE), JSON.stringify(origins));
  expect([cite(site, 19), cite(site, 21)]).toEqual([`${file}:1:1`, `${file}:7:1`]);
  expect(cite(site, 9)).toMatch(/role\.ts:9:5$/);
});

test('cites the generated code if the conversion is not on this machine', () => {
  expect(cite(siteNamed('b'), 21)).toMatch(/role\.ts:21:5$/);
});
