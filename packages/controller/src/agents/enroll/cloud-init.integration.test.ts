import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { enrolmentOf, newKeys, sendEnrolment } from '../../testing/live-agent.ts';
import { LiveController } from '../../testing/live-controller.ts';

interface Document {
  readonly merge_how: string;
  readonly bootcmd: readonly (readonly string[])[];
  readonly write_files: readonly { readonly path: string; readonly permissions?: string; readonly content: string }[];
  readonly runcmd: readonly string[];
}

let live: LiveController;
let stubs: string;
beforeAll(async () => {
  live = await LiveController.open();
  stubs = join(live.folder, 'stubs');
  mkdirSync(stubs);
  // curl fails until the script has slept once, and then returns the controller's response.
  stub(
    'curl',
    `cat >>'${live.folder}/config'; echo "$*" >>'${live.folder}/argv'; [ -e '${live.folder}/reached' ] || exit 7`,
  );
  writeFileSync(join(stubs, 'curl'), `\ncat '${live.folder}/answer'\n`, { flag: 'a' });
  stub('systemctl', `echo "systemctl $*" >>'${live.folder}/calls'`);
  stub('sleep', `echo "slept $1" >>'${live.folder}/calls'; touch '${live.folder}/reached'`);
});
beforeEach(() => {
  for (const file of ['config', 'argv', 'calls', 'reached', 'answer']) rmSync(join(live.folder, file), { force: true });
});
afterAll(() => live.close());

const stub = (name: string, script: string) =>
  writeFileSync(join(stubs, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

async function createToken(overrides: object = {}) {
  const { id, line, cloudInit } = await live.call<{ id: string; line: string; cloudInit: string }>('enroll.create', {
    ...{ labels: {}, ttlMs: 60_000, uses: 1, cloudInit: true },
    ...overrides,
  });
  const document = parse(cloudInit) as Document;
  return { id, token: /\/join\/(\S+)/.exec(line)?.[1] ?? '', text: cloudInit, document };
}

/** Runs the document's first-boot script as its unit would, with the controller's response for `token`. */
async function boot({ document }: { readonly document: Document }, token: string) {
  const file = join(live.folder, 'first-boot.sh');
  writeFileSync(file, document.write_files[0]?.content ?? '');
  writeFileSync(join(live.folder, 'answer'), (await live.ask('GET', `/join/${token}`)).text);
  const { status, stdout, stderr } = spawnSync('/bin/sh', [file], {
    env: { PATH: `${stubs}:/usr/bin:/bin` },
    encoding: 'utf8',
    timeout: 120_000,
  });
  return { status, says: `${stdout}${stderr}`, isThere: existsSync(file) };
}

const written = (name: string) => readFileSync(join(live.folder, name), 'utf8');

test('merges with other user data, and keeps the token in a single root-only file', async () => {
  const { id, token, text, document } = await createToken({ uses: 20 });
  expect(text).toMatch(/^#cloud-config\n# Enrolls up to 20 VMs /);
  expect(text).toContain(`controller enroll revoke ${id}\n`);
  expect(document.merge_how).toBe('dict(recurse_list)+list(prepend)');
  const [script, unit] = document.write_files;
  expect(script).toMatchObject({ path: '/etc/rolecall/first-boot.sh', permissions: '0700' });
  expect(script?.content).toContain(`token='${token}'`);
  expect(script?.content).not.toMatch(/@[A-Z_]+@/);
  expect(unit?.content).toContain('ExecStart=/bin/sh /etc/rolecall/first-boot.sh\n');
  expect(text.split(token)).toHaveLength(2);
});

test('omits the cloud-init document unless it is requested', async () => {
  const { token } = await live.token();
  expect(token).not.toBe('');
  expect(await live.call('enroll.create', { labels: {}, ttlMs: 60_000, uses: 1 })).not.toHaveProperty('cloudInit');
});

test('retries an unreachable controller, and never passes the token as an argument', async () => {
  const document = await createToken();
  await live.call('enroll.revoke', { id: document.id });
  const { status, says, isThere } = await boot(document, document.token);
  expect(says).toMatch(
    /^rolecall: request to https:\S+ failed\nrolecall: this VM is not enrolled yet; retrying in \d s\n/,
  );
  expect(says).toContain('rolecall: this token was revoked (create a new one with: controller enroll)\n');
  expect({ status, isThere }).toEqual({ status: 1, isThere: false });
  expect(written('calls')).toMatch(/^slept \d\nsystemctl disable --quiet rolecall-first-boot.service\n$/);
  expect(written('config')).toBe(`url = "${live.url}/join/${document.token}"\n`.repeat(2));
  expect(written('argv')).not.toContain(document.token);
});

test('gives up if the token is used up, or expires while the controller is unreachable', async () => {
  const document = await createToken();
  await sendEnrolment(live, enrolmentOf(document.token, 'first', newKeys()));
  const script = (await live.ask('GET', `/join/${document.token}`)).text;
  expect(script).toMatch(/token has no uses left[^\n]*\n\s+exit "\$\{ROLECALL_REFUSED:-1\}"/);
  const late = await createToken({ ttlMs: 1_000 });
  stub('date', 'echo 99999999999');
  const { status, says } = await boot(late, 'rcj_none');
  expect([status, says]).toEqual([
    1,
    expect.stringContaining('the token expired before this VM was enrolled; generate new user data with'),
  ]);
  rmSync(join(stubs, 'date'));
});
