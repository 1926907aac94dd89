import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { provider } from '@rolecall/ansible/host-task';
import type { Change } from '@rolecall/protocol';
import type { Host } from '@rolecall/roles/provider';
import { planCatalog } from '../../packages/agent/src/apply/engine/plan.ts';
import { declaredBy, type Resource, writeFiles } from '../../packages/ansible/src/testing/declared.ts';

const TASKS = `
- { name: edit, lineinfile: { path: ~/a, line: new }, register: edited }
- { name: react, command: "echo {{ edited.msg }}", when: edited is changed }
- { name: forced, lineinfile: { path: ~/b, line: new }, check_mode: false }
`;
let folder: string;
let resources: readonly Resource[];

beforeAll(async () => {
  // Write inside the repository, so that the generated code can resolve its imports.
  const cache = join(import.meta.dirname, '../../.cache');
  mkdirSync(cache, { recursive: true });
  folder = mkdtempSync(join(cache, 'check-mode-'));
  writeFiles(folder, { 'tasks/main.yml': TASKS });
  const pack = (names: readonly string[]) => Object.fromEntries(names.map((module) => [module, { module, code: '' }]));
  resources = await declaredBy(folder, 'app', join(folder, 'out'), {}, {}, { withModules: true, pack });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Plans with the agent's engine, on a host whose modules all return `result`. */
async function planWith(result: object, planned = resources) {
  const [calls, changes]: [unknown[], Change[]] = [[], []];
  const query: Host['query'] = async (_, as) => {
    calls.push(JSON.parse(as?.input ?? '').arguments);
    return { exitCode: 75, signal: null, timedOut: false, stdout: JSON.stringify(result), stderr: '' };
  };
  const host = { query } as Host;
  const bounds = planned.map((resource, index) => ({
    index,
    resource: resource as never,
    params: resource.params,
    marked: false,
    provider,
    host,
    hide: [],
  }));
  const { warnings } = await planCatalog(bounds, host, async (change) => void changes.push(change));
  return { calls, changes, warnings, keys: changes.map(({ key }) => key) };
}

test('a plan omits unchanged and skipped tasks, and never runs a task with check_mode: false', async () => {
  expect(await planWith({ changed: false })).toMatchObject({
    keys: ['forced'],
    calls: [{ path: '~/a', _ansible_check_mode: true }],
    warnings: [{ sentence: expect.stringMatching(/runs on every apply$/) }],
  });
});

test("a plan shows the module's diff, and lists the tasks that depend on the change", async () => {
  const { keys, changes } = await planWith({ changed: true, diff: [{ before: 'old\n', after: 'new\n' }] });
  expect(keys).toEqual(['edit', 'react', 'forced']);
  expect(JSON.stringify(changes[0]?.differences)).toMatch(/checkMode.*-old.*\+new/);
});

test.each([{ failed: true }, { skipped: true }])('%j does not count as unchanged', async (result) => {
  expect((await planWith(result)).keys).toEqual(['edit', 'react', 'forced']);
});

test('nothing runs without the resource that brings the modules, which an unapproved plan withholds if it is new', async () => {
  expect(await planWith({ changed: false }, resources.slice(1))).toMatchObject({
    calls: [],
    keys: ['edit', 'react', 'forced'],
  });
});

test('a failed check is marked for drift checks', async () => {
  expect((await planWith({ failed: true })).changes[0]?.differences).toMatchObject([
    { property: 'checkMode', from: 'failed' },
  ]);
});
