import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { decodeArchive } from '@rolecall/compiler/archive';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { checkTypes } from '@rolecall/compiler/check-types';
import { type Evaluator, openEvaluator } from './evaluator.ts';

const siteWith = (hosts: string): string => `import { defineSite, fromTerraform } from '@rolecall/roles';
export default defineSite({
  name: 'example',
  hosts: ${hosts},
  use: () => {},
});
`;
/** The value of every secret attribute in the fixtures. */
const SECRET = 'kept-at-home-7f3a';
/** Results for recently modified files are not cached, so the tests wait this long first. */
const SETTLED_MS = 120;

describe('a site whose hosts come from Terraform', () => {
  let directory: string;
  const cacheBefore = process.env.XDG_CACHE_HOME;
  const site = () => join(directory, 'site.ts');
  const state = () => join(directory, 'terraform.tfstate');

  beforeEach(async () => {
    directory = mkdtempSync(join(realpathSync(tmpdir()), 'rolecall-terraform-'));
    process.env.XDG_CACHE_HOME = join(directory, 'cache');
    cpSync(join(import.meta.dirname, '../../../../compiler/src/bundle/terraform/fixtures/aws.tfstate'), state());
    await pause(SETTLED_MS);
  });
  afterEach(() => {
    if (cacheBefore === undefined) delete process.env.XDG_CACHE_HOME;
    else process.env.XDG_CACHE_HOME = cacheBefore;
    rmSync(directory, { recursive: true, force: true });
  });

  async function archiveOf(hosts: string): Promise<Uint8Array> {
    writeFileSync(site(), siteWith(hosts));
    const bundled = await bundleSite(site());
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    return bundled.content();
  }

  async function withEvaluator<T>(content: Uint8Array, ask: (evaluator: Evaluator) => Promise<T>): Promise<T> {
    const evaluations = { find: async () => undefined, keep: () => undefined };
    const evaluator = openEvaluator(content, { root: join(directory, 'bundles'), evaluations });
    try {
      return await ask(evaluator);
    } finally {
      await evaluator.close();
    }
  }

  const hostsOf = async (content: Uint8Array) =>
    (await withEvaluator(content, (site) => site.ask({ call: 'site' }))).hosts;

  test.each([
    "fromTerraform('terraform.tfstate')",
    "{ ...fromTerraform('./terraform.tfstate', { only: 'aws_instance.db' }), 'by-hand': {} }",
    "fromTerraform(new URL('./terraform.tfstate', import.meta.url))",
  ])('gets its hosts from %s', async (hosts) => {
    const content = await archiveOf(hosts);
    expect(await checkTypes(site())).toEqual([]);
    expect(await hostsOf(content)).toMatchObject({
      'db-1': { address: '10.0.1.11', labels: { tier: 'db' }, source: { line: 2 } },
      'db-2': { address: '10.0.1.12' },
    });
  });

  test('warns once about a tag that is too long for a label', async () => {
    writeFileSync(state(), readFileSync(state(), 'utf8').replaceAll('"ops"', `"${'x'.repeat(256)}"`));
    writeFileSync(site(), siteWith("fromTerraform('terraform.tfstate')"));
    const message = 'terraform.tfstate: the tag "owner" is not a label, because its value has over 255 characters';
    expect(await bundleSite(site())).toMatchObject({ hints: [{ message }] });
  });

  test("passes a machine's public address to roles", async () => {
    writeFileSync(
      site(),
      `import { defineRole, defineSite, fromTerraform, z } from '@rolecall/roles';
const web = defineRole({
  name: 'web',
  params: z.object({}),
  resources: () => [],
  outputs: ({ host }) => host.addressIn('public'),
});
export default defineSite({
  name: 'example',
  hosts: fromTerraform('terraform.tfstate', { only: 'aws_instance.web', name: () => 'web' }),
  use: () => void web.on(['web']),
});
`,
    );
    expect(await checkTypes(site())).toEqual([]);
    const bundled = await bundleSite(site());
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    const facts = { net: { interfaces: [], address: '10.0.2.21', gateway: null, nameservers: [] } };
    const peers = [{ name: 'web', address: '10.0.2.21', labels: {}, facts }];
    const call = { call: 'outputs', use: 'web', host: 'web', params: {}, peers, record: null, decided: {} } as never;
    expect(await withEvaluator(await bundled.content(), (site) => site.ask(call))).toBe('198.51.100.21');
  });

  test("leaves the state's secrets out of the bundle", async () => {
    expect(readFileSync(state(), 'utf8')).toContain(SECRET);
    const { files, map } = decodeArchive(await archiveOf("fromTerraform('terraform.tfstate')"));
    const contents = Object.values(files).map((file) => Buffer.from(file, 'base64').toString('utf8'));
    expect([...contents, map].filter((text) => text.includes(SECRET))).toEqual([]);
    expect(contents.some((text) => text.includes('10.0.1.11'))).toBe(true);
  });

  test('gets a new bundle when machines change, but not when only secrets do', async () => {
    const hash = async () => {
      const bundled = await bundleSite(site());
      return bundled.ok ? bundled.hash : undefined;
    };
    await archiveOf("fromTerraform('terraform.tfstate')");
    const before = await hash();
    writeFileSync(state(), readFileSync(state(), 'utf8').replaceAll(SECRET, 'another'));
    expect(await hash()).toBe(before);
    writeFileSync(state(), readFileSync(state(), 'utf8').replaceAll('10.0.1.11', '10.0.1.13'));
    expect(await hash()).not.toBe(before);
  });

  test.each([
    [
      "{ ...fromTerraform('gone.tfstate') }",
      'gone.tfstate is not a file: run `terraform state pull > hosts.tfstate` in your Terraform directory and use that file',
      15,
    ],
    [
      "fromTerraform('site.ts')",
      expect.stringMatching(/^site\.ts is not a Terraform state file \(invalid JSON\): /),
      10,
    ],
    [
      "read(new URL('./terraform.tfstate', import.meta.url))",
      './terraform.tfstate contains secrets that must not leave this machine: ' +
        "use fromTerraform('./terraform.tfstate')",
      15,
    ],
  ])('reports the source location of %s', async (hosts, message, column) => {
    writeFileSync(site(), siteWith(hosts));
    const at = { file: relative(process.cwd(), site()), line: 4, column };
    expect(await bundleSite(site())).toEqual({ ok: false, findings: [{ code: 'bad_module', message, at }] });
  });

  test('reports the source location of two machines with the same name', async () => {
    const content = await archiveOf("fromTerraform('terraform.tfstate', { name: () => 'db' })");
    await expect(hostsOf(content)).rejects.toMatchObject({
      message: expect.stringContaining('aws_instance.bastion and aws_instance.db[0] are both called db'),
      at: { file: relative(process.cwd(), site()), line: 4 },
    });
  });
});
