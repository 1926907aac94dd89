import { execFileSync } from 'node:child_process';
import { copyFileSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Installation } from './installation.ts';
import { ROOT } from './packages.ts';

const SITE = join(import.meta.dirname, 'fixtures/site.ts');

let installed: Installation;
let url: string;

beforeAll(async () => {
  // `npm run release` tests the build that it has just made.
  if (process.env.PREBUILT !== '1')
    execFileSync(process.execPath, ['publish/build.ts'], { cwd: ROOT, stdio: ['ignore', 'ignore', 'inherit'] });
  installed = new Installation();
  installed.install();
  copyFileSync(SITE, join(installed.site, 'site.ts'));
  url = await installed.serve();
}, 3_600_000);

afterAll(() => installed.remove());

test('publishes JavaScript with declarations and every entry point', () => {
  const home = join(installed.site, 'node_modules/@rolecall');
  const files = globSync('**/*', { cwd: home });
  expect(files.filter((name) => /(?<!\.d)\.ts$/.test(name)).sort()).toEqual([
    'cli/templates/site/nginx.ts',
    'cli/templates/site/site.ts',
  ]);
  expect(files.filter((name) => /\.test\.|\/fixtures\/|\/cases\//.test(name))).toEqual([]);
  for (const name of globSync('*/package.json', { cwd: home })) {
    const { exports } = JSON.parse(readFileSync(join(home, name), 'utf8')) as {
      exports: Record<string, Record<string, string>>;
    };
    const targets = Object.values(exports).flatMap((target) => Object.values(target));
    const missing = targets.filter((target) => globSync(join(home, name, '..', target)).length === 0);
    expect([name, missing]).toEqual([name, []]);
  }
});

test('serves the manual', () => {
  const { stdout } = installed.run('curl', '-fsSk', '--noproxy', '*', `${url}/manual/how-to/controller/install`);
  expect(stdout).toContain('<title>Install the controller | Rolecall</title>');
});

test('serves the OpenAPI document with its descriptions', () => {
  const { stdout } = installed.run('curl', '-fsSk', '--noproxy', '*', `${url}/openapi.json`);
  expect(JSON.parse(stdout).paths['/api/runs.cancel'].post.description).toContain('Cancels a run.');
});

test('keeps the password helper for ssh executable', () => {
  const askpass = join(installed.site, 'node_modules/@rolecall/cli/src/ssh/askpass.sh');
  expect(installed.run('env', 'ROLECALL_SSH_PASSWORD=secret', askpass, 'Password:').stdout).toBe('secret\n');
});

test('ships the Ansible plugins, and builds their worker', () => {
  const code = `
    const { PLUGIN_DIRECTORY: cwd } = await import('@rolecall/ansible/plugins');
    const { code } = await (await import('@rolecall/agent/build')).buildExchangeWorker();
    console.log(fs.globSync('*/rolecall.py', { cwd }).map(path.dirname).sort().join(), code.includes('setpriv'));`;
  const { stdout } = installed.run(process.execPath, '--input-type=module', '--eval', code);
  expect(stdout).toBe('callback,connection,inventory,vars true\n');
});

test('validates a site, from type check to evaluation', () => {
  const result = installed.run('npx', 'controller', 'validate', 'site.ts');
  expect(result).toMatchObject({ status: 0, stdout: 'small: 3 hosts, 2 role uses; no errors\n' });
});

test('exports the helpers for testing roles', () => {
  const code = "console.log(typeof (await import('@rolecall/roles/testing')).converge)";
  expect(installed.run(process.execPath, '--input-type=module', '--eval', code)).toMatchObject({
    stdout: 'function\n',
    stderr: '',
  });
});

test('a plan from the cached script finds the bundler and the compiler', () => {
  copyFileSync(SITE, join(installed.site, 'planned.ts'));
  const { stdout, stderr } = installed.run('npx', 'controller', 'plan', 'planned.ts');
  expect(stdout + stderr).toMatch(/enroll/);
  expect(globSync('../cache/rolecall/commands/plan-*.cjs', { cwd: installed.site })).toHaveLength(1);
});

test('reports a misspelt parameter with its location', () => {
  writeFileSync(
    join(installed.site, 'typo.ts'),
    readFileSync(SITE, 'utf8').replace("{ text: 'hello' }", "{ txt: '' }"),
  );
  const { status, stdout, stderr } = installed.run('npx', 'controller', 'validate', 'typo.ts');
  expect(status).toBe(1);
  expect(stdout + stderr).toMatch(/^typo\.ts:14:25: motd\.on\(\) has no parameter 'txt'/m);
});

test('init creates a valid site', () => {
  expect(installed.run('npx', 'controller', 'init', 'fresh')).toMatchObject({ status: 0 });
  expect(installed.run('node_modules/.bin/rolecall', 'validate', 'fresh/site.ts')).toMatchObject({ status: 0 });
});

test('the CLI starts on Node 18 and switches to the bundled Node', () => {
  const node = installed.node(18);
  expect(installed.run(node, '--version').stdout).toMatch(/^v18\./);
  const { status, stdout } = installed.run(node, 'node_modules/.bin/controller', '--help');
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringContaining('Usage: controller') });
});

test('includes prebuilt agents for both architectures', () => {
  writeFileSync(
    join(installed.site, 'build.mjs'),
    `import { agentForHosts } from '@rolecall/agent/build';
const { bundle, runtimes } = await agentForHosts();
console.log(bundle.path, ...runtimes.map(({ architecture }) => architecture));\n`,
  );
  const [bundle = '', ...architectures] = installed.run('node_modules/.bin/node', 'build.mjs').stdout.trim().split(' ');
  expect(architectures).toEqual(['amd64', 'arm64']);
  expect(installed.run('node_modules/.bin/node', bundle, 'version').stdout).toMatch(/^0\.\d+\.\d+/);
});
