import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const CLI = join(import.meta.dirname, '../../controller/bin/controller.js');
const site = (params: string) => `import { defineRole, defineSite, file, secretParam, z } from '@rolecall/roles';
const app = defineRole({
  name: 'app',
  params: z.object({ password: secretParam(), port: z.number() }),
  resources: ({ params }) => [file('/etc/app', { content: \`\${params.password} \${params.port}\` })],
});
export default defineSite({
  name: 'app',
  hosts: { 'a-1': {} },
  use: ({ secret }) => void app.on(['a-1'], { password: secret('app/password'), ${params} }),
  rollout: { windows: [{ name: 'night', from: '01:00', until: '03:00', timeZone: 'BST' }] },
});
`;

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'ci-'));
  // As on macOS, the temporary directory is behind a symbolic link.
  symlinkSync('.', join(dir, 'link'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

/** Runs the CLI as a CI job would, without a controller or data directory, and checks that it cleans up. */
function controller(verb: string, params: string, ...args: readonly string[]) {
  writeFileSync(join(dir, 'site.ts'), site(params));
  const environment = {
    PATH: process.env.PATH ?? '',
    HOME: dir,
    TMPDIR: join(dir, 'link'),
    XDG_STATE_HOME: join(dir, 'state'),
  };
  const overrides = { ROLECALL_DATA: undefined, ROLECALL_CONTROLLER: undefined };
  const result = spawnSync(process.execPath, [CLI, verb, ...args], {
    ...{ cwd: dir, encoding: 'utf8', env: { ...environment, ...overrides } },
  });
  expect(readdirSync(dir).filter((name) => name.startsWith('rolecall-alone'))).toEqual([]);
  return result;
}

test('validates and graphs a site without a controller, and warns about skipped checks', () => {
  const { stdout, stderr, status } = controller('validate', 'port: 1', 'site.ts');
  expect([status, stdout]).toEqual([0, 'app: 1 host, 1 role use; no errors\n']);
  expect(stderr).toContain('no controller is running, so checks that depend on host facts');
  expect(stderr).toContain('skipped the resources and templates of app on a-1: not enrolled');
  expect(stderr).toContain('the time zone BST of "night" means Asia/Dhaka');
  expect(controller('graph', 'port: 1').stdout).toContain('app@a-1');
});

test('reports site errors without a controller', () => {
  const { stderr, status } = controller('validate', "port: Number('x')", 'site.ts');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^site.ts:10:\d+: .*port/)]);
});

test('says what to do if the data directory is too long for a socket', () => {
  const { stderr, status } = controller('--standalone', 'port: 1', '--data', 'x'.repeat(110), 'runs');
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/too long for a socket.*\n.*shorter directory with --data/),
  ]);
});
