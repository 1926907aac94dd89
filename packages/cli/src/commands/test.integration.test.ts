import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');
const PAGE = readFileSync(
  join(import.meta.dirname, '../../../../docs/how-to/roles/test-and-publish-a-role.md'),
  'utf8',
);
const [ROLE = '', TEST = '', MANIFEST = ''] = [...PAGE.matchAll(/^```(?:ts|json)\n(.*?)^```/gms)].map(
  ([, code]) => code,
);
const SITE = `import { motd } from '@example/motd';
import { defineSite } from '@rolecall/roles';
export default defineSite({ name: 'x', hosts: { a: {} }, use: () => void motd.on(['a'], { text: 'Hi' }) });
`;

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'role-test-'));
  writeFileSync(join(dir, 'motd.ts'), ROLE);
  writeFileSync(join(dir, 'package.json'), MANIFEST);
});
afterEach(() => rmSync(dir, { recursive: true }));

const controller = (...args: readonly string[]) =>
  spawnSync(process.execPath, [BIN, ...args], { cwd: dir, encoding: 'utf8' });

test('fails if there are no tests, or if one fails', () => {
  expect(controller('test')).toMatchObject({ status: 1, stderr: expect.stringContaining('no *.test.ts files') });
  writeFileSync(join(dir, 'motd.test.ts'), TEST.replace('Hello, web-1', 'Goodbye'));
  expect(controller('test')).toMatchObject({ status: 1, stdout: expect.stringContaining('Goodbye') });
});

test('runs files whose path looks like a pattern, and fails if a file has no tests', () => {
  mkdirSync(join(dir, '[id]'));
  writeFileSync(join(dir, 'motd.test.ts'), TEST);
  writeFileSync(join(dir, '[id]/b.test.ts'), "throw new Error('boom');");
  expect(controller('test')).toMatchObject({ status: 1, stdout: expect.stringContaining('boom') });
  writeFileSync(join(dir, '[id]/b.test.ts'), '');
  expect(controller('test')).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/no tests found in .*b.test.ts/),
  });
});

test("the how-to's role passes its test after it has been packed and installed in a site", () => {
  const site = join(dir, 'site');
  mkdirSync(site);
  writeFileSync(join(site, 'package.json'), '{ "type": "module" }');
  execFileSync('npm', ['install', '--offline', '--install-links', '--no-audit', '--no-fund', dir], { cwd: site });
  writeFileSync(join(site, 'motd.test.ts'), TEST.replace('./motd.ts', '@example/motd'));
  writeFileSync(join(site, 'site.ts'), SITE);
  expect(controller('test', 'site')).toMatchObject({ status: 0, stdout: expect.stringContaining('pass 1') });
  expect(controller('--data', 'state', '--standalone', 'validate', 'site')).toMatchObject({
    status: 0,
    stderr:
      'warning: x: skipped the resources and templates of motd on a: not enrolled [not_validated]\n  enroll the hosts, or plan the site\n',
  });
});
