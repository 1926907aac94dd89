import { findLostOneshots, readOneshots } from '../../facts/activity/oneshots.ts';
import type { Run } from '../../facts/activity/sampling.ts';
import { unannounced } from './unannounced.ts';

const TUNNEL = 'wg-quick@wg0.service';
const PACKAGED = 'FragmentPath=/lib/systemd/system/example.service';

async function reported({ name = TUNNEL, properties = '', state = 'inactive', written = [] as object[] }) {
  const run: Run = async (argv) => ({
    text: argv.includes('--state=exited') ? `${name} loaded active exited` : `ActiveState=${state}\n${properties}`,
    isCut: false,
  });
  const services = await findLostOneshots(run, await readOneshots(run));
  const losses = { services, ports: [], containers: [], unchecked: [] };
  return unannounced({ services: [] } as never, losses, { written, mayStop: [] } as never);
}

const stopping = (key: string) => [{ resource: { kind: 'service', key, params: { running: false } } }];
const removal = { resource: { kind: 'service', key: 'wg-quick@wg0', params: {} }, instead: { do: 'remove' } };

test.each([
  ["a package's unit with a stop command", `${PACKAGED}\nExecStop={ path=/usr/bin/wg-quick }`],
  ['a local unit', 'FragmentPath=/etc/systemd/system/example.service'],
])('reports the stop of %s', async (_, properties) => {
  expect(await reported({ properties, written: stopping('other') })).toEqual([{ name: TUNNEL, detail: 'inactive' }]);
});

test.each([
  ['is still active', { state: 'active' }],
  ['the plan stops', { written: stopping('wg-quick@wg0') }],
  ['the plan removes', { written: [removal] }],
  ['requires a service that the plan stops', { properties: 'Requires=uplink.service', written: stopping('uplink') }],
  ['a timer starts', { properties: 'TriggeredBy=nightly.timer' }],
  ['belongs to a session', { name: 'user-runtime-dir@1000.service' }],
  ["is a package's boot task", { properties: PACKAGED }],
])('does not report a oneshot unit that %s', async (_, scenario) => {
  expect(await reported(scenario)).toEqual([]);
});
