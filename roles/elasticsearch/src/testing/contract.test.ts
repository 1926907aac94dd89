import { CONTRACT } from './contract.ts';
import { runScenario } from './simulation.ts';

test.each(Object.entries(CONTRACT))('in the fake, %s', async (_, run) => {
  expect((await runScenario({ run })).error).toBeUndefined();
});
