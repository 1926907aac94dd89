import type { KindName } from '@rolecall/protocol';
import type { Browser, Page } from 'playwright-core';
import { launch, signedIn } from './chromium.ts';
import { LiveFleet } from './live-fleet.ts';

const HOSTS = ['db-1', 'db-2', 'web-1'];
/** Returns a site with a config file and a service, both of which depend on `port`. */
const siteAt = (port: number, name = 'shop'): string => `
  import { defineRole, defineSite, file, service, z } from '@rolecall/roles';
  const conf = defineRole({
    name: '${name}',
    params: z.object({ port: z.number() }),
    resources: ({ params }) => [
      file('/etc/${name}.conf', { content: \`port = \${params.port}\\n\` }),
      service('${name}', { running: true, enabled: params.port > 80 }),
    ],
  });
  export default defineSite({
    name: '${name}',
    hosts: { 'db-1': {}, 'db-2': {}, 'web-1': {} },
    use: () => void conf.on(['db-1', 'db-2'], { port: ${port} }),
  });`;

let fleet: LiveFleet;
let browser: Browser;
const tokens = new Map<string, string>();
beforeAll(async () => {
  [fleet, browser] = await Promise.all([LiveFleet.open(HOSTS), launch()]);
  for (const name of ['ann', 'bob']) {
    const { token } = await fleet.live.call<{ token: string }>('tokens.create', {
      name,
      grants: [{ access: 'operate', approve: true }],
      ttlMs: null,
    });
    tokens.set(name, token);
  }
});
afterAll(async () => {
  await browser?.close();
  await fleet?.close();
});

/** Opens the home page in a new browser context, signed in as the given operator. */
async function startPageOf(name: string): Promise<Page> {
  const { page } = await signedIn(browser, fleet.live, { token: tokens.get(name) ?? '' });
  page.setDefaultTimeout(60_000);
  return page;
}
const applied = async (name: string): Promise<void> => {
  const result = await fleet.run('apply', fleet.site(siteAt(80, name), `${name}.ts`), '-y');
  expect(result).toEqual({ ...result, code: 0 });
};
const region = (page: Page, name: string) => page.getByRole('region', { name });

test('shows which host has drifted, in which resource and since when', async () => {
  await applied('shop');
  fleet.host('db-1').agent.alter('file:/etc/shop.conf');
  fleet.host('db-2').cut();
  await fleet.run('drift', '--check');
  const page = await startPageOf('ann');
  await page.getByRole('link', { name: 'Sites' }).click();
  await page.getByRole('row', { name: /shop 1 host drifted first seen .* ago; 1 host offline/ }).waitFor();
  await page.getByRole('link', { name: 'shop', exact: true }).click();
  await region(page, 'Drift')
    .getByRole('row', { name: /db-1 shop update file \/etc\/shop.conf .* ago/ })
    .waitFor();
  await region(page, 'Drift').getByText('Unreachable: db-2').waitFor();
  await fleet.host('db-2').link();
  fleet.host('db-1').agent.alter('service:shop');
  await page.getByRole('button', { name: 'Check now' }).click();
  await region(page, 'Drift').getByText('update service shop').waitFor();
  await page.context().close();
});

test('a colleague approves a specific plan from the home page', async () => {
  await applied('app');
  const site = fleet.site(siteAt(90, 'app'), 'app.ts');
  expect(await fleet.run('plan', site)).toMatchObject({ code: 0 });
  const [ann, bob] = [await startPageOf('ann'), await startPageOf('bob')];
  await ann.goto(`${fleet.live.url}/sites/app`);
  await ann.getByLabel('Reason for the change').fill('the port moves tonight');
  await ann.getByRole('button', { name: 'Request approval' }).click();
  await ann.getByText('Another operator must approve this plan').waitFor();
  expect(await ann.getByRole('button', { name: /Approve/ }).count()).toBe(0);

  await bob.getByRole('link', { name: 'Approve a plan for app' }).click();
  const plan = bob.getByRole('region', { name: 'Plan', exact: true });
  await plan.getByText('ann requested approval: the port moves tonight').waitFor();
  await plan.getByText('2 hosts change').waitFor();
  await plan.getByText('Stops or restarts: service app on db-[1-2] (2)').waitFor();
  await plan.getByText('+port = 90').waitFor();
  await plan.getByRole('button', { name: 'Approve and apply to 2 hosts' }).click();

  await ann.getByText('bob approved this plan.').waitFor();
  const shown = await fleet.run('runs', 'show');
  expect(shown.stdout).toContain('Requested by ann, approved by bob');
  await Promise.all([ann.context().close(), bob.context().close()]);
});

test('blocks approval of a stale plan and shows what has changed', async () => {
  await applied('wiki');
  const site = fleet.site(siteAt(90, 'wiki'), 'wiki.ts');
  const asked = await fleet.run('plan', site, '--ask-approval', '--reason', 'a new port');
  expect(asked.stderr).toContain('controller approvals approve');
  const bob = await startPageOf('bob');
  await bob.getByRole('link', { name: 'Sites' }).click();
  await bob.getByRole('link', { name: 'wiki: 2 hosts' }).click();
  const approve = bob.getByRole('button', { name: 'Approve and apply to 2 hosts' });
  await approve.and(bob.locator(':enabled')).waitFor();
  fleet.host('db-2').cut();
  await bob.getByRole('alert').getByText('db-2 is now offline').waitFor();
  expect(await approve.isDisabled()).toBe(true);
  await bob.getByLabel('Reason for rejecting').fill('db-2 is being repaired');
  await bob.getByRole('button', { name: 'Reject' }).click();
  await bob.getByText('bob rejected this plan: db-2 is being repaired').waitFor();
  await fleet.host('db-2').link();
  await bob.context().close();
});

test('the CLI approves a request that was made on the web page', async () => {
  await applied('mail');
  const site = fleet.site(siteAt(90, 'mail'), 'mail.ts');
  await fleet.run('plan', site, '--override-window', 'urgent');
  const ann = await startPageOf('ann');
  await ann.goto(`${fleet.live.url}/sites/mail`);
  await ann.getByRole('button', { name: 'Request approval' }).click();
  await ann.getByText('Another operator must approve this plan').waitFor();
  const listed = JSON.parse((await fleet.run('approvals', '--json')).stdout);
  expect(listed).toMatchObject({ schema: 'rolecall/approvals/1', approvals: [{ site: 'mail', operator: 'ann' }] });
  const done = await fleet.run('approvals', 'approve', listed.approvals[0].plan, '-y');
  expect(done.stdout).toContain('Requested by ann, approved by admin');
  expect(done.stderr).toContain('this plan ignores maintenance windows and freezes: urgent [safety_overridden]');
  await ann.getByText('admin approved this plan.').waitFor();
  await ann.context().close();
});

test("a site's plan and a run show a warning with its hint, and link its code", async () => {
  await applied('news');
  fleet.host('db-1').warnings = [
    { kind: 'file' as KindName, key: '/etc/news.conf', sentence: 'not checked', code: 'check_skipped' },
  ];
  const { run } = JSON.parse((await fleet.run('plan', fleet.site(siteAt(90, 'news'), 'news.ts'), '--json')).stdout);
  fleet.host('db-1').warnings = [];
  const ann = await startPageOf('ann');
  for (const path of ['/sites/news', `/runs/${run}`]) {
    await ann.goto(`${fleet.live.url}${path}`);
    const warning = ann.locator('p', { hasText: 'Warning: file /etc/news.conf: not checked (db-1)' });
    expect(await warning.textContent()).toContain('check it yourself');
    expect(await warning.getByRole('link').getAttribute('href')).toBe('/manual/reference/diagnostics#check_skipped');
  }
  await ann.context().close();
});
