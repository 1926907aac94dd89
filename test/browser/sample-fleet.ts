import { join } from 'node:path';
import type { ApiMethod, Input, Output, RunEventOf } from '@rolecall/protocol';
import { until } from '../fleet/harness/fleet.ts';
import { LiveFleet } from './live-fleet.ts';

export const SITE = join(import.meta.dirname, 'sites/shop.ts');

export const call = <V extends ApiMethod>({ live }: LiveFleet, method: V, input: object, token?: string) =>
  live.call<Output<V>>(method, input, token);

export async function succeed(fleet: LiveFleet, ...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await fleet.run(...args);
  if (code !== 0) throw new Error(`${args.join(' ')} exited with ${code}:\n${stdout}${stderr}`);
  return stdout;
}

/** Waits for a run, and returns its first event. */
export async function finished(fleet: LiveFleet, run: string): Promise<RunEventOf<'created'>> {
  const events = async () => (await call(fleet, 'runs.summary', { run })).events.map(({ body }) => body);
  await until(`run ${run} has finished`, async () => (await events()).at(-1)?.event === 'finished');
  return (await events())[0] as RunEventOf<'created'>;
}

/** Starts this many hosts of each tier, and applies version 1.0 of the shop. */
export async function openSampleFleet(tiers: Readonly<Record<string, number>>): Promise<LiveFleet> {
  const hosts = Object.entries(tiers).flatMap(([tier, count]) =>
    Array.from({ length: count }, (_, i) => ({ host: `${tier}-${i + 1}`, tier })),
  );
  const fleet = await LiveFleet.open(hosts.map(({ host }) => host));
  for (const [i, { host, tier }] of hosts.entries()) {
    await call(fleet, 'hosts.label', { host, set: { tier }, remove: [] });
    fleet.host(host).reportSources({ openssl: i % 7 === 1 ? '3.0.13-1' : '3.0.15-1', curl: '8.5.0-2' });
  }
  await succeed(fleet, 'apply', SITE, '-y', '--set', 'version=1.0');
  return fleet;
}

export async function planVersion(fleet: LiveFleet, version: string, more: Partial<Input<'site.deploy'>> = {}) {
  const { versions } = await call(fleet, 'site.versions', { site: 'shop' });
  const { run } = await call(fleet, 'site.deploy', {
    run: versions[0]?.origin?.run,
    parameters: { version },
    limit: null,
    ...more,
  });
  return finished(fleet, run);
}

/** Starts to apply a version, and returns the run. */
export async function deploy(...args: Parameters<typeof planVersion>): Promise<string> {
  const { run: plan, intent, bundle, limit } = await planVersion(...args);
  const request = { mode: 'apply', plan, intent, bundle, limit, resumes: null, expects: null, simulate: false };
  return (await call(args[0], 'runs.start', request)).run;
}

/** Makes the host fail every change until the result is disposed. */
export function failOn(fleet: LiveFleet, host: string): Disposable {
  const { behaviour } = fleet.host(host).agent;
  const healthy = behaviour.fault;
  const lastLines = ['web[812]: cannot bind to port 8080: address already in use'];
  behaviour.fault = () => ({
    code: 'command_failed',
    message: 'service web did not start',
    command: 'systemctl restart web',
    lastLines,
  });
  return { [Symbol.dispose]: () => Object.assign(behaviour, { fault: healthy }) };
}
