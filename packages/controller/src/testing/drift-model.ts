import type { HostName, Input, RunId, Tag } from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import * as fc from 'fast-check';
import type { Bed } from './bed.ts';
import { ALTERED } from './fake-agent.ts';
import { driftLines, Versions } from './versions.ts';

const HOSTS = ['a', 'b', 'c'] as HostName[];
const FILES = {
  app: ['one', 'two', 'only-1', 'only-2', 'only-3'].map((name) => `/etc/app/${name}`),
  cron: ['/etc/cron'],
};

const host = fc.constantFrom(...HOSTS);
const limit = fc.constantFrom(null, null, 'a', 'b', 'a,c');
const interruption = (is: 'fail' | 'cancel') => fc.record({ is: fc.constant(is), host, after: fc.nat(3) });
const trouble = fc.oneof(
  { weight: 4, arbitrary: fc.constant({ is: 'none' as const }) },
  { weight: 2, arbitrary: interruption('fail') },
  { weight: 1, arbitrary: interruption('cancel') },
  { weight: 1, arbitrary: fc.record({ is: fc.constant('restart' as const), host }) },
);
const apply = fc.record({
  is: fc.constant('apply' as const),
  version: fc.constantFrom(1, 2, 3),
  operator: fc.constantFrom('ann', 'bob'),
  tags: fc.constantFrom(null, null, null, 'app', 'cron'),
  limit,
  trouble,
});
const step = fc.oneof(
  { weight: 5, arbitrary: apply },
  { weight: 3, arbitrary: fc.record({ is: fc.constant('rollback' as const), trouble }) },
  { weight: 1, arbitrary: fc.record({ is: fc.constant('destroy' as const), limit, trouble }) },
  { weight: 1, arbitrary: fc.constant({ is: 'restart' as const }) },
  { weight: 4, arbitrary: fc.record({ is: fc.constant('edit' as const), host, choice: fc.nat(9) }) },
);

type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
type InjectedFault = Extract<Step, { readonly is: 'apply' }>['trouble'];

/** Returns the files that a version of a use puts on a host. */
function filesOf(use: string, version: number): Readonly<Record<string, string>> {
  if (use === 'cron') return { '/etc/cron': `version ${Math.max(2, version)}` };
  return Object.fromEntries(
    ['one', 'two', `only-${version}`].map((name) => [`/etc/app/${name}`, `version ${version}`]),
  );
}

/**
 * Runs random steps generated from a seed. After each step, it checks the controller's report against the files on the
 * fake hosts: drift must list exactly the edited files, and every instance must have its recorded version or be
 * reported as unknown.
 */
export async function runDriftModel(bed: Bed, seed: number, length: number): Promise<void> {
  const model = new Model(bed);
  const steps = await fc.sample<Step>(step, { seed, numRuns: length, plugins: [fc.unbiased()] });
  for (const [index, next] of steps.entries()) {
    try {
      await model.take(next);
      await model.verify();
    } catch (cause) {
      const history = steps.slice(0, index + 1).map((taken) => JSON.stringify(taken));
      throw new Error(`Seed ${seed} failed after these steps:\n${history.join('\n')}\n${String(cause)}`, { cause });
    }
  }
}

class Model {
  readonly #bed: Bed;
  readonly #versions: Versions;
  /** Runs that have not been rolled back, oldest first. */
  readonly #runs: RunId[] = [];
  /** Instances that a run left partially applied. Only these may be reported as unknown. */
  readonly #interrupted = new Set<string>();
  readonly #interruptedBefore = new Map<RunId, ReadonlySet<string>>();

  constructor(bed: Bed) {
    this.#bed = bed;
    this.#versions = new Versions(bed);
  }

  async take(next: Step): Promise<void> {
    switch (next.is) {
      case 'apply': {
        const tags = next.tags === null ? {} : { tags: [next.tags as Tag] };
        const request = { ...(await this.#versions.of(next.version)), limit: next.limit, ...tags };
        const { run, succeeded } = await this.#run(request, next.trouble, next.operator);
        this.#runs.push(run);
        for (const instance of succeeded) {
          expect([instance, (await this.#versions.recorded())[instance]]).toEqual([
            instance,
            `${next.version} by ${next.operator}`,
          ]);
        }
        return;
      }
      case 'destroy': {
        const request = { ...(await this.#versions.of(1)), intent: { is: 'destroy' as const }, limit: next.limit };
        this.#runs.push((await this.#run(request, next.trouble)).run);
        return;
      }
      case 'rollback':
        return this.#rollback(next.trouble);
      case 'restart':
        return this.#restart();
      case 'edit': {
        const agent = this.#bed.agent(next.host);
        const present = [...FILES.app, ...FILES.cron].filter((path) => agent.has(`file:${path}`));
        return agent.alter(`file:${present[next.choice % present.length]}`);
      }
    }
  }

  async verify(): Promise<void> {
    const drift = await this.#versions.drift();
    const unknown = new Set(drift?.unknown.map(({ use, host }) => `${use}@${host}`));
    const recorded = await this.#versions.recorded();
    const edited: string[] = [];
    for (const [use, paths] of Object.entries(FILES)) {
      for (const name of HOSTS) {
        const instance = `${use}@${name}`;
        const version = recorded[instance];
        const expected = version === undefined ? {} : filesOf(use, Number.parseInt(version, 10));
        for (const path of paths) {
          const value = this.#bed.agent(name).read(`file:${path}`);
          if (value === ALTERED) edited.push(`${instance} update file ${path}`);
          else if (!unknown.has(instance)) {
            expect([instance, path, value && JSON.parse(value).content]).toEqual([instance, path, expected[path]]);
          }
        }
      }
    }
    expect(driftLines(drift)).toEqual(edited.sort());
    expect([...unknown].filter((instance) => !this.#interrupted.has(instance))).toEqual([]);
  }

  async #rollback(trouble: InjectedFault): Promise<void> {
    const undone = this.#runs.at(-1);
    if (undone === undefined) return;
    const { outcome } = await this.#run({ intent: { is: 'undo', run: undone } }, trouble);
    for (const instance of this.#interruptedBefore.get(undone) ?? []) this.#interrupted.add(instance);
    if (outcome === 'ok' || outcome === 'changed') this.#runs.pop();
  }

  async #run(request: Partial<Input<'runs.start'>>, trouble: InjectedFault, operator = 'ann') {
    const plan = await this.#versions.plan(request, { operator });
    const before = new Set(this.#interrupted);
    const release = this.#inject(trouble);
    const run = await this.#versions.start(plan, { operator });
    this.#interruptedBefore.set(run, before);
    if (trouble.is === 'restart') {
      await Promise.race([release.reached, this.#bed.controller.finished(run).catch(() => {})]);
      await this.#restart();
    }
    release.resume();
    const { outcome, fault } = await this.#versions.finished(run);
    expect(fault).toBeNull();
    for (const agent of this.#bed.agents.values()) agent.behaviour.interrupt = undefined;
    const ended = (await this.#bed.controller.runs.logOf(run)).state.instances.values();
    for (const { instance, outcome: end } of ended) {
      if (end === 'ok' || end === 'changed' || end === 'removed') this.#interrupted.delete(instance);
    }
    const succeeded = ended.filter((node) => node.outcome === 'ok' || node.outcome === 'changed');
    return { run, outcome, succeeded: succeeded.map(({ instance }) => instance) };
  }

  /** For a restart, the host's work waits until `resume` is called. `reached` resolves once it has arrived. */
  #inject(trouble: InjectedFault): { readonly reached: Promise<void>; readonly resume: () => void } {
    const [reached, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const control = { reached: reached.promise, resume: resumed.resolve };
    if (trouble.is === 'none') return control;
    const { behaviour } = this.#bed.agent(trouble.host);
    if (trouble.is === 'restart') {
      behaviour.pause = () => {
        reached.resolve();
        return resumed.promise;
      };
      return control;
    }
    behaviour.interrupt = async (assignment, changes) => {
      const { run, instance } = partsOfAssignment(assignment);
      this.#interrupted.add(instance);
      if (trouble.is === 'cancel')
        await (await this.#bed.controller.runs.logOf(run)).append({ event: 'cancelling', operator: 'ann' });
      return { after: trouble.after % changes, outcome: trouble.is === 'cancel' ? 'cancelled' : 'failed' };
    };
    return control;
  }

  async #restart(): Promise<void> {
    await this.#bed.end();
    await this.#bed.open();
  }
}
