import type { Ask, CommandEvent, HostName, RolloutOptions } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { commandInBatches } from './ad-hoc.ts';

const HOSTS = ['a', 'b', 'c', 'd', 'e'] as HostName[];

let store: Database;
beforeAll(async () => {
  store = await openSqlite(':memory:');
});
afterAll(() => store.close());

interface Fleet {
  readonly failing?: string;
  readonly offline?: string;
  /** Hosts on which the command makes a service crash. */
  readonly crashing?: string;
  /** Hosts that get a new boot ID during their soak. */
  readonly rebooting?: string;
}

/** Returns the hosts of each batch that ran, followed by the hosts with special events. */
async function run(
  options: RolloutOptions,
  { failing = '', offline = '', crashing = '', rebooting = '' }: Fleet = {},
): Promise<string> {
  const log: string[] = [];
  async function* runOn(hosts: readonly HostName[]): AsyncIterable<CommandEvent> {
    log.push(hosts.join(''));
    for (const host of hosts) {
      if (offline.includes(host)) yield { is: 'unreachable', host, reason: 'offline' };
      else yield { is: 'ended', host, exitCode: Number(failing.includes(host)), signal: null, fault: null };
    }
  }
  const boots = new Map<string, string>();
  const question = async (host: string, [ask]: readonly Extract<Ask, { readonly ask: 'health' }>[]) => {
    if (rebooting.includes(host) && log.join('').includes(host)) boots.set(host, 'second');
    const restarts = Number(crashing.includes(host) && log.join('').includes(host));
    const units = [{ name: 'shop.service', active: 'active', sub: 'running', restarts, oomKills: 0 }];
    const withinMs = ask?.withinMs;
    return [
      { is: 'value', value: { withinMs, rebooted: false, units, listeners: [], errors: { count: 0, withinMs } } },
    ];
  };
  const services = {
    database: {
      query: store.query,
      hosts: { byName: { get: (host: string) => ({ row: { boot: boots.get(host) ?? 'first' } }) } },
    },
    hub: { isLinked: (host: string) => !offline.includes(host), question },
    secrets: { sealFor: () => [] },
  };
  const rollout = { services: services as never, options, runOn, signal: new AbortController().signal };
  const special: string[] = [];
  for await (const { is, host } of await commandInBatches(rollout, HOSTS))
    if (is !== 'ended') special.push(`${host} ${is}`);
  return [log.join(' '), ...special].join(', ');
}

test.each<[RolloutOptions, Fleet, string]>([
  [{ canary: 1, batch: [2] }, {}, 'a bc de'],
  [{ batch: [2] }, { failing: 'c' }, 'ab cd, e skipped'],
  [{ batch: [2], maxFailed: 2 }, { failing: 'a' }, 'ab cd e'],
  [{ canary: 3, maxFailed: 2 }, { failing: 'a' }, 'abc, d skipped, e skipped'],
  [{ canary: 1, onFailure: 'continue' }, { failing: 'a' }, 'a bcde'],
  [{ canary: 1 }, { offline: 'a' }, 'b cde a, a unreachable'],
  [{ batch: [2], soakMs: 1 }, { crashing: 'c' }, 'ab cd, c unhealthy, e skipped'],
  [{ batch: [2], soakMs: 1 }, { rebooting: 'c' }, 'ab cd, c unhealthy, e skipped'],
])('%j on a fleet with %j runs %s', async (options, fleet, expected) => {
  expect(await run(options, fleet)).toBe(expected);
});

test('refuses to promise a rollback', async () => {
  await expect(run({ onFailure: 'rollback' })).rejects.toThrow('an ad hoc command cannot be rolled back');
});
