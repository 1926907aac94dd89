import { instanceId } from '@rolecall/protocol/id-parts';
import { timingsText } from './timings-text.ts';

test('lists resources under their stage, and counts gaps that are too short for a row', () => {
  const resources = [{ kind: 'package', key: 'redis', ms: 1_500 }];
  const steps = [
    { kind: 'stage', name: 'converge', instance: instanceId('redis', 'a'), startMs: 0, ms: 1_920, resources },
    { kind: 'unaccounted', startMs: 1_920, ms: 80 },
  ] as const;
  expect(timingsText({ totalMs: 2_000, unaccountedMs: 80, steps })).toBe(`Critical path:
START  TIME  INSTANCE  STEP
0.0s   1.9s  redis@a   stage converge
                         1.5s package redis

Total 2.0s: stage 1.9s, not accounted for 0.1s (4%)
`);
});

test('adds the steps before the run to the time of the whole command', () => {
  const commandSteps = [
    { name: 'start-up', ms: 80 },
    { name: 'type check', ms: 1_420 },
  ];
  const text = timingsText({ totalMs: 500, unaccountedMs: 0, steps: [], commandSteps });
  expect(text).toMatch(/^Before the run:\nTIME +STEP\n0.08s +start-up\n1.42s +type check\n\nCritical path:/);
  expect(text).toMatch(/\nWhole command 2.0s, of which 1.5s before the run\n$/);
});
