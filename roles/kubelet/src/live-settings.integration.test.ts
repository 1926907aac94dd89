import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { classifySettings, featureGatesIn } from './live-settings.ts';
import type { NodeParams } from './params.ts';
import { LIVE_SETTINGS_PROGRAM } from './programs.ts';

const IN_PROGRAM = [
  'maxPods',
  'replicas',
  'verbosity',
  'systemReserved',
  'numaNode',
  'limits',
  'featureGates',
  'podsPerCore',
];

let directory: string;
const dropIns = (): string => join(directory, 'kubernetes/kubelet.conf.d');
const configFlag = (): string => `--config-dir=${dropIns()}`;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'kubelet-settings-'));
  mkdirSync(join(dropIns(), 'local'), { recursive: true });
  writeFileSync(join(dropIns(), '50-rolecall.conf'), 'maxPods: 9');
  writeFileSync(join(dropIns(), 'local/pods.conf'), 'podsPerCore: 1');
  writeFileSync(join(directory, 'exe'), IN_PROGRAM.map((name) => `json:"${name}"`).join());
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns each path and its state, or the script's error. */
function readBack(settings: NodeParams['settings'], { version = '1.34.3', flags = [configFlag()] } = {}) {
  writeFileSync(join(directory, 'cmdline'), ['kubelet', ...flags, ''].join('\0'));
  const script = `systemctl() { echo 7; }\n${LIVE_SETTINGS_PROGRAM.replace(/\/proc\/\$process|\/etc/g, directory)}`;
  const args = [...Object.entries(classifySettings(settings, version)), ...featureGatesIn(settings)].flat();
  const { stdout, stderr } = spawnSync('sh', ['-c', script, 'sh', ...args], { encoding: 'utf8' });
  return (
    stderr ||
    stdout
      .match(/^\S+\t\w+/gm)
      ?.join(', ')
      .replaceAll('\t', ' ')
  );
}

test.each<[string, NodeParams['settings'], string]>([
  ['a field of another object', { replicas: 2, maxPods: 9 }, 'replicas ignored, maxPods used'],
  ['a nested typo', { logging: { verbosty: 2, verbosity: 2 } }, 'logging.verbosty ignored, logging.verbosity used'],
  ['a field at the wrong level', { logging: { maxPods: 9 } }, 'logging.maxPods ignored'],
  ['a later file in a subdirectory', { podsPerCore: 2 }, 'podsPerCore overridden'],
  ['a dotted name', { 'logging.verbosity': 2 }, 'logging.verbosity ignored'],
  [
    'a list',
    { reservedMemory: [{ node: 0, limits: { memory: '1Gi' } }] },
    'reservedMemory.node ignored, reservedMemory.limits used',
  ],
  ['a table with free keys', { systemReserved: { cpu: '1' } }, 'systemReserved used'],
  ['a field that this version lacks', { singleProcessOOMKill: true }, 'singleProcessOOMKill ignored'],
])('checks %s', (_, settings, expected) => {
  expect(readBack(settings)).toBe(expected);
});

test('gives no answer for a name that a later version may have added', () => {
  expect(readBack({ replicas: 2, maxPods: 9 }, { version: '1.99.0' })).toBe('maxPods used');
});

test('finds values that the command line keeps from taking effect', () => {
  const settings = { logging: { verbosity: 2 } };
  expect(readBack(settings, { flags: [configFlag(), '--v=4'] })).toBe('logging.verbosity overridden');
  expect(readBack(settings, { flags: [] })).toContain('runs without --config-dir');
  expect(readBack(settings, { flags: [configFlag(), '--config-dir', '/other'] })).toContain(
    'runs without --config-dir',
  );
});

test('a flag overrides only the feature gates that it names', () => {
  const flags = [configFlag(), '--feature-gates=Other=true, One=False'];
  expect(readBack({ featureGates: { One: true, Two: true } }, { flags })).toBe(
    'featureGates used, featureGates.One false, featureGates.Two true',
  );
});

test('asks to check the values only if the settings file changes', () => {
  const args = [join(import.meta.dirname, 'unread-values.sh'), join(dropIns(), '50-rolecall.conf'), 'worker-1'];
  const run = (SETTINGS: string) => spawnSync('sh', args, { encoding: 'utf8', env: { ...process.env, SETTINGS } });
  expect(run('maxPods: 9')).toMatchObject({ status: 0, stdout: 'values\tunchanged\n' });
  expect(run('maxPods: 8')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('/nodes/worker-1/proxy/configz'),
  });
});
