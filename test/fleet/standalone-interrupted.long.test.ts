import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { out, until } from './harness/fleet.ts';
import { LOGIN, type SshProject, startSshProject } from './harness/ssh-project.ts';

/** `apply --ssh` with a saved plan, a killed command, a power cut and a host that is off. The tests build on each other. */
const SLOW = 900_000;

let project: SshProject;

const host = (name: string) => project.lab.host(name);
const exists = async (name: string, path: string) => (await host(name).exec(['test', '-e', path])).exitCode === 0;
const agents = async (name: string) => (await host(name).exec(['pgrep', '-f', 'agent.cjs'])).stdout;

/** Each host waits for /root/go-VERSION before it writes the version, and `b` starts after `a`. */
const writeSite = (version: string) =>
  project.write(
    'site.ts',
    `import { command, defineRole, defineSite, file, z } from '@rolecall/roles';
const wait = 'touch /root/begun-${version}; until [ -e /root/go-${version} ]; do sleep 0.2; done; touch /root/done-${version}';
const step = (name: string) => defineRole({
  name,
  params: z.object({}),
  resources: () => [
    command('wait', { argv: ['sh', '-c', wait], creates: '/root/done-${version}' }),
    file('/etc/version', { content: '${version}' }),
  ],
});
export default defineSite({
  name: 'shop',
  hosts: { a: {}, b: {} },
  use: () => void step('second').on(['b'], {}, { after: [step('first').on(['a'], {})] }),
});
`,
  );
const release = (version: string, ...names: readonly string[]) =>
  Promise.all(names.map((name) => host(name).writeFile(`/root/go-${version}`, '')));
const versions = () => Promise.all(['a', 'b'].map((name) => host(name).readFile('/etc/version')));
const untilBegun = (version: string) => until('a has begun', () => exists('a', `/root/begun-${version}`), SLOW);

beforeAll(async () => {
  project = await startSshProject(['a', 'b']);
}, SLOW);
afterAll(() => project?.remove());

test('a saved plan can be applied', async () => {
  writeSite('1');
  await release('1', 'a', 'b');
  expect(await project.overSsh('plan', '--out', 'saved.plan')).toMatchObject({ exitCode: 0 });
  expect(await project.overSsh('apply', 'saved.plan', '--yes')).toMatchObject({ exitCode: 0 });
  expect(await versions()).toEqual(['1', '1']);
});

test('a killed apply leaves no agent, and its rollback does not spread it first', async () => {
  writeSite('2');
  const [program = '', ...args] = project.argv('apply', '--yes', '--ssh', ...LOGIN);
  const apply = spawn(program, args, { stdio: 'ignore' });
  const exited = once(apply, 'exit');
  await untilBegun('2').finally(() => apply.kill('SIGKILL'));
  await exited;
  await until('the agents have stopped', async () => (await agents('a')) + (await agents('b')) === '');
  await release('2', 'a', 'b');
  const refused = await project.overSsh('plan');
  const [, run = ''] = /run (\S+) of shop was interrupted/.exec(refused.stderr) ?? [];
  expect(await project.overSsh('rollback', run, '--yes')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining(`Cancelling the interrupted run ${run}`),
  });
  expect(await versions()).toEqual(['1', '1']);
  expect(await exists('b', '/root/begun-2')).toBe(false);
});

test('an apply continues after a host has lost power', async () => {
  writeSite('3');
  const apply = project.overSsh('apply', '--yes');
  await untilBegun('3');
  await host('a').kill();
  await host('a').start();
  await release('3', 'a', 'b');
  expect(await apply).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('reconnecting') });
  expect(await versions()).toEqual(['3', '3']);
});

test('a managed host that cannot be reached fails the command, unless --limit excludes it', async () => {
  writeSite('4');
  await release('4', 'a');
  await out(host('b'), 'systemctl', 'stop', 'ssh');
  expect(await project.overSsh('apply', '--yes')).toMatchObject({ exitCode: 8 });
  expect(await versions()).toEqual(['4', '3']);
  expect(await project.overSsh('apply', '--yes', '--limit', 'a')).toMatchObject({ exitCode: 0 });
});
