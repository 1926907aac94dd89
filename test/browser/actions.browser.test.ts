import type { Browser, Page } from 'playwright-core';
import { launch, signedIn } from './chromium.ts';
import { errorOf, inDialog, press, runEndsAs } from './controls.ts';
import type { LiveFleet } from './live-fleet.ts';
import { call, deploy, failOn, finished, openSampleFleet, planVersion, SITE, succeed } from './sample-fleet.ts';

let fleet: LiveFleet;
let browser: Browser;

beforeAll(async () => {
  [fleet, browser] = await Promise.all([openSampleFleet({ web: 3, api: 1, worker: 1, db: 1, cache: 1 }), launch()]);
}, 600_000);
afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
afterAll(() => Promise.all([browser?.close(), fleet?.close()]));

const open = async (path: string, token = fleet.live.operator): Promise<Page> =>
  (await signedIn(browser, fleet.live, { path, token })).page;

const tokenFor = async (name: string, ...options: string[]): Promise<string> =>
  (await succeed(fleet, 'tokens', 'create', name, '--access', 'operate', ...options)).trim();

/** Returns the version in the last catalog that each web server was told to apply. */
const versions = () =>
  Promise.all(
    ['web-1', 'web-2', 'web-3'].map(async (name) => {
      const host = fleet.host(name);
      const last = host.received.findLast((message) => message.type === 'apply');
      return /version = ([\d.]+)/.exec(JSON.stringify(last && (await host.catalogOf(host.agent.host, last))))?.[1];
    }),
  );

async function planInForm(page: Page, version: string): Promise<void> {
  await page.getByLabel('version', { exact: true }).fill(version);
  await press(page, 'Plan');
}

test('the form makes the same bundle as the command line', async () => {
  const { run } = JSON.parse(
    await succeed(fleet, 'plan', SITE, '--json', '--set', 'workers=2', '--set', 'version=1.1'),
  );
  const fromForm = await planVersion(fleet, '', { parameters: { version: '1.1', workers: '2' } });
  expect(fromForm.bundle).toBe((await finished(fleet, run)).bundle);
});

test('deploys through a manual gate, with a pause', async () => {
  const before = await versions();
  const page = await open('/sites/shop');
  await page.getByRole('link', { name: 'Deploy…' }).click();
  await planInForm(page, '"); throw 1; ("');
  expect(await errorOf(page, 'version')).toContain('for parameter version');
  await page.getByText('Rollout settings').click();
  await page.getByLabel('Soak').fill('10x');
  await page.getByText('Rollout settings').click();
  await press(page, 'Plan');
  expect(await errorOf(page, 'Soak')).toContain('Invalid duration');
  await page.getByLabel('Soak').clear();
  await page.getByLabel('After the canaries').selectOption('wait');
  await planInForm(page, '2.0');
  await page.getByText('+version = 2.0').waitFor();
  expect(await versions()).toEqual(before);
  await press(page, 'Apply to 3 hosts');
  await page.getByText('Waiting for a promotion').waitFor();
  await inDialog(page, 'Pause');
  await inDialog(page, 'Resume');
  // A second operator's late "Resume" must not pass the gate.
  await expect(call(fleet, 'runs.promote', { run: page.url().split('/').at(-1), expects: [] })).rejects.toThrow(
    'something else',
  );
  expect(await versions()).toEqual(['2.0', ...before.slice(1)]);
  await inDialog(page, 'Promote');
  await runEndsAs(page, 'changed');
  expect(await versions()).toEqual(['2.0', '2.0', '2.0']);
});

test('retries a failed run', async () => {
  const failure = failOn(fleet, 'web-1');
  const { run } = await finished(fleet, await deploy(fleet, '3.0'));
  failure[Symbol.dispose]();
  const page = await open(`/runs/${run}`);
  await press(page, 'Retry…');
  await press(page, 'Apply to 3 hosts');
  await runEndsAs(page, 'changed');
  expect(await versions()).toEqual(['3.0', '3.0', '3.0']);
});

test('shows the version of each group of hosts, and rolls back', async () => {
  await finished(fleet, await deploy(fleet, '4.0'));
  await finished(fleet, await deploy(fleet, '4.1', { limit: 'web-2' }));
  const page = await open('/sites/shop');
  const row = (hasText: string) => page.getByRole('region', { name: 'Deployed' }).getByRole('row').filter({ hasText });
  expect(await row('web-1').textContent()).toMatch(/web-1, web-3.*version=4.0/s);
  await row('version=4.1').getByRole('link', { name: / by / }).click();
  await press(page, 'Roll back…');
  await press(page, 'Apply to 1 host');
  await runEndsAs(page, 'changed');
  await page.goto(`${fleet.live.url}/sites/shop`);
  expect(await row('web-1').textContent()).toMatch(/web-1, web-2, web-3.*version=4.0/s);
});

test('an operator who needs approval can only request it', async () => {
  await finished(fleet, await deploy(fleet, '4.9'));
  const page = await open('/sites/shop/deploy', await tokenFor('junior', '--needs-approval'));
  await planInForm(page, '5.0');
  await page.getByRole('button', { name: 'Request approval' }).waitFor();
  expect(await page.getByRole('button', { name: /^Apply/ }).count()).toBe(0);
});

test("changing a parameter does not put the operator's limits on the code", async () => {
  const token = await tokenFor('limited', '--on', 'label.tier exists');
  const { run: base } = await finished(fleet, await deploy(fleet, '5.1'));
  const planned = await call(fleet, 'site.deploy', { run: base, parameters: { version: '5.2' }, limit: null }, token);
  const { run: plan, intent, bundle, scopes } = await finished(fleet, planned.run);
  expect(scopes).toMatchObject([{ operator: 'limited' }]);
  const request = { mode: 'apply', plan, intent, bundle, limit: null, resumes: null, expects: null, simulate: false };
  await finished(fleet, (await call(fleet, 'runs.start', request, token)).run);
  expect((await planVersion(fleet, '5.3')).scopes).toBeUndefined();
  // If the same operator supplies the bundle, the code is theirs.
  const own = await finished(
    fleet,
    (await call(fleet, 'runs.start', { ...request, mode: 'plan', plan: null }, token)).run,
  );
  const { run } = await finished(fleet, (await call(fleet, 'runs.start', { ...request, plan: own.run }, token)).run);
  expect((await planVersion(fleet, '5.3', { run })).scopes).toMatchObject([{ operator: 'limited' }]);
});

test('a pattern of methods does not gain the right to run code', async () => {
  const token = await tokenFor('narrow', '--verbs', 'site.*,hosts.*,packages.*');
  for (const method of ['site.deploy', 'hosts.discover', 'packages.refresh'] as const)
    await expect(call(fleet, method, {}, token)).rejects.toThrow(/not allowed to call (runs.start|command.run)/);
});

test('a token for one runbook sees and runs only that one', async () => {
  const page = await open('/', await tokenFor('support', '--runbooks', 'shop/flush'));
  await press(page, 'Run…');
  expect(await page.getByText('vacuum').count()).toBe(0);
  await page.getByLabel('cache', { exact: true }).selectOption('sessions');
  await press(page, 'Plan');
  await page.getByRole('region', { name: 'Steps' }).getByText('flush the sessions').waitFor();
  await press(page, 'Run these steps');
  await inDialog(page, 'Confirm');
  await runEndsAs(page, 'changed');
  expect(await page.getByRole('alert').allInnerTexts()).toEqual([]);
});

test('a new freeze holds a run in progress until it is removed', async () => {
  const page = await open(`/runs/${await deploy(fleet, '6.0', { rollout: { manualGate: true } })}`);
  await page.getByText('Waiting for a promotion').waitFor();
  const settings = await open('/schedules');
  await inDialog(
    settings,
    'Add a freeze',
    { Name: 'incident', From: '2020-01-01T00:00', Until: '2099-01-01T00:00' },
    'Save',
  );
  await inDialog(page, 'Promote');
  await page
    .getByText(/the freeze "incident"/)
    .first()
    .waitFor();
  expect(await succeed(fleet, 'plan', SITE, '--set', 'version=6.1')).toContain(
    'the apply will wait, because the freeze "incident"',
  );
  expect((await versions()).map((version) => version === '6.0')).toEqual([true, false, false]);
  await inDialog(settings, 'Remove');
  await runEndsAs(page, 'changed');
});

test.each([
  [{ site: 'shpo' }, 'no site named shpo'],
  [{ timeZone: 'Berlin' }, 'unknown time zone'],
  [{ until: '2021-01-01T00:00' }, 'ends in the past'],
  [{ from: '2100-01-01T00:00' }, 'must be later'],
])('refuses a freeze with %j', async (wrong, message) => {
  const period = {
    is: 'freeze',
    name: 'x',
    site: null,
    from: '2020-01-01T00:00',
    until: '2099-01-01T00:00',
    timeZone: 'UTC',
    ...wrong,
  };
  await expect(call(fleet, 'windows.set', { period })).rejects.toThrow(message);
});

test('adds, edits and removes a schedule', async () => {
  const page = await open('/schedules');
  await inDialog(
    page,
    'Add a schedule',
    { Name: 'yearly', 'Cron expression': '0 3 1 7 *', 'Time zone': 'Asia/Tokyo' },
    'Save',
  );
  await inDialog(page, 'Edit', { 'Cron expression': '0 4 1 7 *' }, 'Save');
  expect(await call(fleet, 'schedules.list', {})).toMatchObject([
    { name: 'yearly', cron: '0 4 1 7 *', timeZone: 'Asia/Tokyo', task: { is: 'drift' } },
  ]);
  await inDialog(page, 'Remove');
  expect(await call(fleet, 'schedules.list', {})).toEqual([]);
});

// Each field has a valid value, an invalid one, and the expected error.
test.each<[string, string, string, Record<string, readonly [string, string, string]>]>([
  [
    '/schedules',
    'Add a schedule…',
    'Save',
    {
      Name: ['a', 'A b!', 'A b!'],
      'Cron expression': ['0 3 * * *', 'daily', 'five fields'],
      'Time zone': ['UTC', 'Berlin', 'unknown time zone'],
    },
  ],
  [
    '/schedules',
    'Add a window…',
    'Save',
    {
      Name: ['a', 'a'.repeat(300), 'must'],
      From: ['01:00', '1am', '1am'],
      Until: ['02:00', '2am', '2am'],
      'Time zone': ['UTC', 'Berlin', 'unknown time zone'],
    },
  ],
  [
    '/admin',
    'New operator',
    'Create token',
    {
      Name: ['a', 'admin', 'already'],
      'Limit to hosts': ['', 'cpus > 1', 'cannot depend'],
      'Limit to API methods': ['', 'run.it', 'unknown'],
    },
  ],
  [
    '/admin/enrolment',
    'Labels',
    'Generate command',
    { Host: ['', 'A b!', 'A b!'], Labels: ['', `a=${'b'.repeat(2_000)}`, 'at most'] },
  ],
])('shows each error next to its field on %s, %s', async (path, opener, submit, fields) => {
  const page = await open(path);
  await page.getByText(opener, { exact: true }).click();
  for (const [wrong, [, invalid, message]] of Object.entries(fields)) {
    for (const [label, [valid]] of Object.entries(fields))
      await page.getByLabel(label, { exact: true }).fill(label === wrong ? invalid : valid);
    await press(page, submit);
    expect(await errorOf(page, wrong)).toContain(message);
  }
});
