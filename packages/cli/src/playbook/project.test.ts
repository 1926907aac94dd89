import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sharedSiteWarning } from './project.ts';

const directory = mkdtempSync(join(tmpdir(), 'projects-'));
afterAll(() => rmSync(directory, { recursive: true }));

function warningIn(project: string): string | undefined {
  mkdirSync(join(directory, project, '.git'), { recursive: true });
  return sharedSiteWarning(join(directory, project, 'site.yml'), directory);
}

test('warns while another directory has the same site', () => {
  expect(['shop/infra', 'shop/infra', 'mail/other'].map(warningIn)).toEqual([undefined, undefined, undefined]);
  expect(warningIn('mail/infra')).toMatch(/shares the site infra-playbooks with .*shop/);
  rmSync(join(directory, 'shop'), { recursive: true });
  expect(warningIn('mail/infra')).toBeUndefined();
});
