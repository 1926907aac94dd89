import { total } from './agents/stats.ts';
import type { Fleet } from './fleet.ts';
import { type Metric, seconds } from './metrics-table.ts';
import { withQueryLatency } from './other-operator.ts';

/** Generous, so that a slow recovery is measured instead of failing. */
const RECONNECT_TIMEOUT_S = 300;

/** Kills and restarts the controller, and measures how long all hosts take to reconnect. */
export async function measureRestart({ controller, agents, hosts, say }: Fleet): Promise<readonly Metric[]> {
  say(`${hosts} hosts: kill -9`);
  await agents.stats('/reset');
  const killed = Date.now();
  await controller.end('SIGKILL');
  await controller.start();
  const serving = Date.now();
  const { result, longestMs } = await withQueryLatency(controller, () => agents.linked(RECONNECT_TIMEOUT_S, hosts));
  const last = result.welcomes.at(-1) ?? Number.NaN;
  say(`serving after ${serving - killed} ms, failed tries: ${JSON.stringify(result.failed)}`);
  return [
    { what: 'after `kill -9`: time until all hosts reconnect', measured: seconds(last - killed) },
    { what: 'after `kill -9`: longest wait for a query', measured: seconds(longestMs) },
    { what: 'after `kill -9`: connections that hosts lost', measured: String(total(result.ended)) },
  ];
}

/** Kills and restarts one relay. Only its own hosts should notice. */
export async function measureRelayRestart({
  controller,
  agents,
  relays: [relay],
  hosts,
  say,
}: Fleet): Promise<readonly Metric[]> {
  if (relay === undefined) return [];
  say(`${hosts} hosts: kill -9 ${relay.name}`);
  const own = (await controller.call('relays.list', {})).find(({ name }) => name === relay.name)?.hosts;
  await agents.stats('/reset');
  const killed = Date.now();
  await relay.kill();
  await relay.start();
  const { welcomes, ended } = await agents.linked(RECONNECT_TIMEOUT_S, own);
  return [
    { what: 'after killing a relay: connections that hosts lost', measured: `${total(ended)} (it has ${own} hosts)` },
    {
      what: 'after killing a relay: time until they reconnect',
      measured: seconds((welcomes.at(-1) ?? Number.NaN) - killed),
    },
  ];
}
