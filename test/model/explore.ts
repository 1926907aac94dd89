// Checks many sequences. It runs outside Jest, which is slower, and would report nothing before the end.

import { Releases } from './releases.ts';
import { check, stepsOf } from './sequence.ts';

const { MODEL_SEEDS = '1-500', MODEL_STEPS = '30' } = process.env;
const [first = 0, last = first] = MODEL_SEEDS.split('-').map(Number);
if (!/^\d+(-\d+)?$/.test(MODEL_SEEDS) || last < first)
  throw new Error(`Invalid MODEL_SEEDS "${MODEL_SEEDS}". Use, for example, 7 or 1-500.`);
if (!/^[1-9]\d*$/.test(MODEL_STEPS)) throw new Error(`Invalid MODEL_STEPS "${MODEL_STEPS}". Use a positive number.`);

const releases = new Releases();
await releases.build();
let passed = 0;
for (let seed = first; seed <= last; seed++) {
  try {
    await check(releases, stepsOf(seed, Number(MODEL_STEPS)));
    passed++;
    process.stdout.write(`Seed ${seed} passed\n`);
  } catch (error) {
    process.exitCode = 1;
    process.stdout.write(`Seed ${seed} failed. ${(error as Error).message}\n`);
  }
}
await releases.close();
process.stdout.write(`${passed} of ${last - first + 1} sequences of ${MODEL_STEPS} steps passed\n`);
