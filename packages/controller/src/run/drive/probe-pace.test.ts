import { probePause } from './probe-pace.ts';

test.each([
  ['starts short', { failures: 1 }, 250],
  ['stays short while a service starts', {}, 500],
  ['grows with a slow probe', { probeMs: 900 }, 1_800],
  ['grows with the number of probed members', { fleetProbes: 100 }, 2_000],
  ['never exceeds the backoff', { fleetProbes: 10_000 }, 5_000],
  ['backs off after half a minute', { elapsedMs: 30_000 }, 5_000],
])('the pause between probes %s', (_, history, pause) => {
  expect(probePause({ failures: 20, elapsedMs: 10_000, probeMs: 20, fleetProbes: 3, ...history })).toBe(pause);
});
