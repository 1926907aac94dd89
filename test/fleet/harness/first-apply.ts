import type { LabHost } from '../../lab/lab.ts';
import { out } from './fleet.ts';

const SITE = `import { defineRole, defineSite, file, z } from '@rolecall/roles';
const motd = defineRole({
  name: 'motd',
  params: z.object({ text: z.string() }),
  resources: ({ params }) => [file('/etc/motd', { content: params.text })],
});
export default defineSite({
  name: 'first',
  hosts: { 'HOST': {} },
  use: () => { motd.on(['HOST'], { text: 'hello' }); },
});
`;

/**
 * Follows the steps that the install page gives after every install method: enrolls a host from the controller's machine
 * and runs a first apply.
 */
export async function firstApply(
  controllerHost: LabHost,
  host: LabHost,
  controller: readonly string[] = ['controller'],
): Promise<void> {
  const [line = ''] = (await out(controllerHost, ...controller, 'enroll', '--host', host.name)).split('\n');
  const joined = await host.exec(['sh', '-c', line], { timeoutMs: 180_000 });
  if (joined.exitCode !== 0) throw new Error(`${host.name} did not enroll:\n${joined.stdout}${joined.stderr}`);
  await controllerHost.writeFile('/root/mysite/site.ts', SITE.replaceAll('HOST', host.name));
  const applied = await controllerHost.exec([...controller, 'apply', '/root/mysite/site.ts', '-y'], {
    timeoutMs: 300_000,
  });
  if (applied.exitCode !== 0) throw new Error(`the first apply failed:\n${applied.stdout}${applied.stderr}`);
  expect(await host.readFile('/etc/motd')).toBe('hello');
  const secondName = controller.map((word) => word.replace(/controller$/, 'rolecall'));
  expect(await out(controllerHost, ...secondName, 'hosts')).toContain(host.name);
  await servesPage(`https://${controllerHost.address}:7443`, host);
}

/** Asserts that the installation includes the web page and its scripts. */
async function servesPage(url: string, from: LabHost): Promise<void> {
  const get = (path: string): Promise<string> => out(from, 'curl', '-sfk', `${url}${path}`);
  const [, script = ''] = /<script[^>]* src="([^"]+)"/.exec(await get('/')) ?? [];
  expect(script).toMatch(/^\/web\/main-/);
  expect((await get(script)).length).toBeGreaterThan(1_000);
}
