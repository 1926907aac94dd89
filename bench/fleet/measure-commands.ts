import { total } from './agents/stats.ts';
import type { Ran } from './controller.ts';
import type { Fleet } from './fleet.ts';
import { type Metric, seconds } from './metrics-table.ts';
import { withQueryLatency } from './other-operator.ts';
import { writeRealisticSite, writeSite } from './write-site.ts';

/** Measures plan, apply, no-op and an ad hoc command with one role on all hosts. */
export async function measureCommands(fleet: Fleet): Promise<readonly Metric[]> {
  const site = writeSite(fleet.folder, fleet.hosts);
  const apply = ['apply', site, '--yes', '--json'];
  return [
    ...(await measureRun(fleet, 'plan', ['plan', site, '--json'], 'changed')),
    ...(await measureRun(fleet, 'apply', apply, 'changed')),
    ...(await measureRun(fleet, 'no-op', apply, 'ok')),
    ...(await measureAdHoc(fleet)),
  ];
}

/** Measures plan, apply and no-op with 5 roles and 200 resources on each host. */
export async function measureRealisticSite(fleet: Fleet): Promise<readonly Metric[]> {
  const site = writeRealisticSite(fleet.folder, fleet.hosts);
  const apply = ['apply', site, '--yes', '--json'];
  return [
    ...(await measureRun(fleet, 'realistic plan', ['plan', site, '--json'], 'changed')),
    ...(await measureRun(fleet, 'realistic apply', apply, 'changed')),
    ...(await measureRun(fleet, 'realistic no-op', apply, 'ok')),
  ];
}

/** Compares the controller's CPU time for a plain apply with that for the same change in ten batches. */
export async function measureRollouts(fleet: Fleet): Promise<readonly Metric[]> {
  const apply = async (name: string, ...options: readonly string[]): Promise<number> => {
    const { ran } = await measured(fleet, name, [
      'apply',
      writeSite(fleet.folder, fleet.hosts),
      '--yes',
      '--json',
      ...options,
    ]);
    const changed = outcomesIn(ran).get('changed') ?? 0;
    if (ran.code !== 0 || changed !== fleet.hosts)
      throw new Error(`${name} changed ${changed} of ${fleet.hosts} hosts`);
    return ran.controllerMs;
  };
  // The first apply also starts the evaluators and compiles the controller's code.
  await apply('warm-up');
  const plainMs = await apply('plain apply');
  const compared = async (name: string, ...options: readonly string[]): Promise<Metric> => ({
    what: `${name}: controller CPU time, relative to a plain apply`,
    measured: `${((await apply(name, ...options)) / plainMs).toFixed(2)} ×`,
  });
  return [
    await compared('batches of 10 %', '--batch', '10%'),
    await compared('batches of 10 % with a soak of 1 s', '--batch', '10%', '--soak', '1s'),
  ];
}

async function measureRun(
  fleet: Fleet,
  name: string,
  args: readonly string[],
  expected: string,
): Promise<readonly Metric[]> {
  const { ran, figures } = await measured(fleet, name, args);
  const outcomes = outcomesIn(ran);
  const others = [...outcomes].filter(([outcome]) => outcome !== expected);
  const wrong = others.map(([outcome, count]) => `${count} ${outcome}`).join(', ');
  return [
    ...figures,
    {
      what: `${name}: instances with the expected outcome`,
      measured: `${outcomes.get(expected) ?? 0}${wrong && ` (${wrong})`}`,
    },
  ];
}

export async function measureAdHoc(fleet: Fleet): Promise<readonly Metric[]> {
  const { ran, figures } = await measured(fleet, 'run -- true', ['run', 'host ~ "*"', '--', 'true']);
  const { linked } = await fleet.controller.call('status', {});
  return [
    ...figures,
    { what: 'run -- true: exit code', measured: String(ran.code) },
    { what: 'run -- true: hosts connected afterwards', measured: String(linked) },
  ];
}

async function measured(
  { controller, hosts, agents, say }: Fleet,
  name: string,
  args: readonly string[],
): Promise<{ readonly ran: Ran; readonly figures: readonly Metric[] }> {
  say(`${hosts} hosts: ${name}`);
  await agents.stats('/reset');
  await controller.inside('/turn');
  const { result: ran, longestMs } = await withQueryLatency(controller, () => controller.run(args));
  const turn = await controller.inside<{ readonly longestMs: number }>('/turn');
  const { ended, failed, fetches } = await agents.stats();
  const lost = total(ended);
  say(
    `${ran.seconds.toFixed(1)} s, exit code ${ran.code}, longest turn ${turn.longestMs.toFixed(0)} ms, ${fetches} fetches, ${lost} links lost ${JSON.stringify({ ended, failed })}`,
  );
  if (ran.code !== 0) say(`${ran.stdout.slice(-1_000)}\n${ran.said}`);
  const figures = [
    { what: `${name}: wall time`, measured: seconds(ran.seconds * 1_000) },
    { what: `${name}: controller CPU time per host`, measured: `${(ran.controllerMs / hosts).toFixed(1)} ms` },
    { what: `${name}: longest wait for a concurrent query`, measured: seconds(longestMs) },
  ];
  return { ran, figures };
}

/** Counts instances by outcome in the command's JSON output. */
export function outcomesIn({ stdout }: Ran): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  if (stdout.trim() === '') return counts;
  const { instances } = JSON.parse(stdout) as { readonly instances: readonly { readonly outcome: string | null }[] };
  for (const { outcome } of instances) counts.set(outcome ?? 'open', (counts.get(outcome ?? 'open') ?? 0) + 1);
  return counts;
}
