import { NOT_CONFIGURED, NOT_INSTALLED } from '@rolecall/protocol/package-transaction';
import { emptyRun, type InstanceView, type RunView } from '@rolecall/protocol/run-view';
import { withUnfinishedPackages } from '@rolecall/protocol/unfinished-packages';
import { exitCodeOf } from '../exit.ts';

function patched(warning: string, wasUpgraded: boolean): RunView {
  const updates = { kind: 'packageUpdates', key: 'all' };
  const view = {
    instance: 'system-packages@a',
    outcome: wasUpgraded ? 'changed' : 'ok',
    planned: { warnings: [{ ...updates, sentence: `${warning}: app` }] },
    done: wasUpgraded ? [{ change: updates }] : [],
  } as unknown as InstanceView;
  return {
    ...emptyRun(),
    instances: new Map([[view.instance, view]]),
    finished: { event: 'finished', outcome: wasUpgraded ? 'changed' : 'ok', fault: null },
  };
}

test.each([
  [NOT_INSTALLED, false, 4],
  [NOT_INSTALLED, true, 4],
  [NOT_CONFIGURED, false, 4],
  [NOT_CONFIGURED, true, 0],
  ['Held back (on hold)', false, 0],
])('after the warning "%s" (upgraded: %s), patch exits with %i', (warning, wasUpgraded, code) => {
  expect(exitCodeOf(withUnfinishedPackages(patched(warning, wasUpgraded)), false)).toBe(code);
});
