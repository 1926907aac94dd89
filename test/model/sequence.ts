import { chooser, nextStep } from './generate.ts';
import { Model } from './model.ts';
import { perform } from './operator.ts';
import type { Releases } from './releases.ts';
import type { Step } from './steps.ts';
import { VIEWS } from './views.ts';
import { World } from './world.ts';

/** Only guards against a hang, which would otherwise hide the steps. */
const STEP_TIMEOUT_MS = 180_000;

/** Returns a first apply, followed by `length` random steps. They depend only on the seed and the model. */
export function stepsOf(seed: number, length: number): Step[] {
  const [model, choose] = [new Model(), chooser(seed)];
  return Array.from({ length: length + 1 }, (_, index) => {
    const step: Step = index === 0 ? { is: 'apply', release: 1 } : nextStep(model, choose);
    model.take(step);
    return step;
  });
}

/** Performs the steps on a new controller. Rejects at the first one after which a view differs from the model. */
export async function check(releases: Releases, steps: readonly Step[]): Promise<void> {
  const [model, world] = [new Model(), new World(releases)];
  const taken: string[] = [];
  try {
    await world.open();
    for (const step of steps) {
      taken.push(JSON.stringify(step));
      model.take(step);
      await withinTimeout(perform(world, step));
      await compare(model, world);
    }
  } catch (cause) {
    throw new Error(`After these steps:\n[${taken.join(',\n')}]\n${cause}`, { cause });
  } finally {
    await world.close();
  }
}

async function withinTimeout(work: Promise<void>): Promise<void> {
  const { promise, reject } = Promise.withResolvers<void>();
  using _ = setTimeout(() => reject(new Error('The last step did not finish')), STEP_TIMEOUT_MS);
  await Promise.race([work, promise]);
}

async function compare(model: Model, world: World): Promise<void> {
  const notices = [...world.receiver.bodies];
  const differences: string[] = [];
  for (const [name, view] of Object.entries(VIEWS)) {
    const [expected, actual] = [JSON.stringify(view.expected(model)), JSON.stringify(await view.actual(world, model))];
    if (expected !== actual) differences.push(`${name}\n  expected ${expected}\n  actual   ${actual}`);
  }
  if (differences.length > 0) throw new Error([...differences, ...notices].join('\n'));
}
