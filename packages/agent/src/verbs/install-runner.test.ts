import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installRunner } from './install-runner.ts';

const agent = ['/opt/node', '/opt/agent.cjs'] as const;

let folder: string;
let logged: string[];
const log = (level: string, message: string) => void logged.push(`${level}: ${message}`);
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'runner-'));
  logged = [];
});
afterEach(() => rmSync(folder, { recursive: true }));

test("each agent replaces a former agent's runner with its own", () => {
  installRunner(agent, folder, log, 'former');
  const [node, file = ''] = installRunner(agent, folder, log, 'own');
  expect([node, readFileSync(file, 'utf8'), readdirSync(folder), logged]).toEqual([
    '/opt/node',
    'own',
    ['runner.cjs'],
    [],
  ]);
});

test('where the file cannot be written, the agent itself is the runner, and says why', () => {
  expect(installRunner(agent, join(folder, 'gone'), log, 'own')).toEqual([...agent, 'step']);
  expect(logged).toEqual([expect.stringMatching(/^warning: .*gone\/runner\.cjs cannot be written: ENOENT/)]);
});
