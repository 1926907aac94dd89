import { execFile, spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { LiveFleet } from '../browser/live-fleet.ts';
import { ROOT } from '../runner/files.ts';

const SITE = `import { defineRole, defineSite, file } from '@rolecall/roles';
const motd = defineRole({ name: 'motd', resources: () => [file('/etc/motd', { content: 'Hello' })] });
export default defineSite({ name: 'shop', hosts: { 'web-1': {} }, use: () => { motd.on('web-1'); } });`;

const PROGRAM = { NODE: process.execPath, BIN: join(ROOT, 'packages/controller/bin/controller.js') };

let fleet: LiveFleet;
beforeAll(async () => {
  fleet = await LiveFleet.open(['web-1']);
});
afterAll(() => fleet.close());

/** Runs the CLI in a pseudo-terminal and returns its output. `args` is parsed by a shell. */
async function onTerminal(args: string): Promise<string> {
  const child = spawn('script', ['-qec', `"$NODE" "$BIN" --data "$DATA" ${args}`, '/dev/null'], {
    cwd: fleet.live.folder,
    env: { ...process.env, ...PROGRAM, DATA: fleet.live.data, NODE_OPTIONS: '' },
  });
  return text(child.stdout);
}

const lastLineOnTerminal = async (args: string): Promise<string | undefined> =>
  (await onTerminal(args)).trimEnd().split('\r\n').at(-1);

test("links an error to the controller's manual, but only on a terminal", async () => {
  expect(await lastLineOnTerminal('secrets show none')).toBe(
    `See the manual: ${fleet.live.url}/manual/how-to/sites/secrets`,
  );
  const { stderr } = await fleet.run('secrets', 'show', 'none', '--raw');
  expect(stderr).toMatch(/^error: the secret none is not set \[unknown_secret\]\n.*\n$/);
});

test("names the page's file if there is no usable controller", async () => {
  expect(await lastLineOnTerminal(`--controller ${fleet.live.url} hosts`)).toBe(
    'See the manual: docs/how-to/controller/operators.md#use-the-controller-from-another-machine',
  );
});

test('links the failure of a run, and shows how to resume it on the same controller', async () => {
  fleet.site(SITE);
  fleet.host('web-1').agent.behaviour.fault = () => ({ code: 'disk_full', message: 'The disk is full.' });
  const output = await onTerminal('apply -y');
  expect(output).toContain(`resume with: controller --data ${fleet.live.data} apply site.ts --resume `);
  expect(output.trimEnd().split('\r\n').at(-1)).toBe(
    `See the manual: ${fleet.live.url}/manual/how-to/apply/when-something-fails#a-disk-is-full`,
  );
});

test('a piped hint resumes the run when it is pasted into a shell', async () => {
  const { data, folder } = fleet.live;
  const { behaviour } = fleet.host('web-1').agent;
  behaviour.fault = () => ({ code: 'disk_full', message: 'The disk is full.' });
  const failed = await fleet.run('--data', data, 'apply', fleet.site(SITE), '-y');
  behaviour.fault = () => undefined;
  const [, run = ''] = /--resume (\S+)/.exec(failed.stdout) ?? [];
  const shown = await fleet.run('--data', data, 'runs', 'show', run);
  const [, hint] = /resume with: (.*)/.exec(shown.stdout) ?? [];
  expect(hint).toBe(`controller --data ${data} apply site.ts --resume ${run}`);
  const env = { ...process.env, ...PROGRAM, NODE_OPTIONS: '' };
  await promisify(execFile)('sh', ['-c', `controller() { "$NODE" "$BIN" "$@"; }; ${hint} -y`], { cwd: folder, env });
  expect(fleet.host('web-1').agent.has('file:/etc/motd')).toBe(true);
});
