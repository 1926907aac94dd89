import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Facts } from '@rolecall/protocol';
import { type HardwareOptions, hardwareAttempts, readHardware, storedHardware } from './hardware.ts';

let directory: string;
const INVENTORY = {
  manufacturer: 'Dell Inc.',
  model: 'PowerEdge R650xs',
  serial: 'ABC1234',
  chassis: 'Rack Mount Chassis',
  bios: 'Dell Inc. 1.9.2',
  memoryModules: [],
  diskLayout: [],
  graphics: [],
};

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'hardware-'));
  boot('first');
});
afterEach(() => rmSync(directory, { recursive: true }));

const boot = (id: string): void => writeFileSync(join(directory, 'boot_id'), `${id}\n`);

const options = (script: string, timeoutMs = 10_000): HardwareOptions => ({
  file: join(directory, 'hardware.json'),
  bootIdFile: join(directory, 'boot_id'),
  argv: [process.execPath, '-e', script],
  timeoutMs,
});
/** Options for a child that prints the inventory and counts its runs. */
const counting = (): HardwareOptions =>
  options(
    `fs.appendFileSync(${JSON.stringify(join(directory, 'runs'))}, 'x'); console.log('${JSON.stringify(INVENTORY)}')`,
  );
const runs = (): number => readFileSync(join(directory, 'runs'), 'utf8').length;

test('runs the child once per boot', async () => {
  expect(storedHardware(counting())).toEqual({ unknown: 'not gathered yet' });
  expect(await readHardware(counting())).toEqual(INVENTORY);
  expect(await readHardware(counting())).toEqual(INVENTORY);
  expect(storedHardware(counting())).toEqual(INVENTORY);
  expect(runs()).toBe(1);
  boot('second');
  expect(storedHardware(counting())).toEqual({ unknown: 'not gathered yet' });
  await readHardware(counting());
  expect(runs()).toBe(2);
  expect(readdirSync(directory).sort()).toEqual(['boot_id', 'hardware.json', 'runs']);
});

test('reports a reason and caches nothing if the child fails, hangs or prints garbage', async () => {
  expect(await readHardware(options(`console.error('dmidecode: no'); process.exit(3)`))).toEqual({
    unknown: 'the hardware inventory failed: dmidecode: no',
  });
  expect(await readHardware(options('setInterval(() => {}, 1000)', 300))).toEqual({
    unknown: 'the hardware inventory timed out',
  });
  expect(await readHardware(options(`console.log('{')`))).toHaveProperty('unknown');
  expect(readdirSync(directory)).toEqual(['boot_id']);
});

test('reports a timeout, and tries again with more time', async () => {
  const slow = options(`setTimeout(() => console.log('${JSON.stringify(INVENTORY)}'), 500)`);
  const results = [];
  for await (const result of hardwareAttempts(slow, [1, 60_000, 60_000])) results.push(result);
  expect(results).toEqual([{ unknown: 'the hardware inventory timed out' }, INVENTORY]);
});

test('gathers again if the cached result is truncated', async () => {
  writeFileSync(join(directory, 'hardware.json'), '{"bootId":"fir');
  expect(await readHardware(counting())).toEqual(INVENTORY);
});

test('the real inventory matches the schema', async () => {
  const main = new URL('./hardware-main.ts', import.meta.url);
  const hardware = await readHardware(options(`import('${main}').then((m) => m.printHardware())`, 30_000));
  expect(hardware).not.toHaveProperty('unknown');
  expect(Facts.shape.hardware.parse(hardware)).toEqual(hardware);
});
