import { hash } from 'node:crypto';
import type { Model } from './model.ts';
import type { Instance, SiteModel } from './site-model.ts';
import { RELEASES, type Release, type Step, type Trouble } from './steps.ts';

type Choose = <T>(options: readonly T[]) => T;

/** Returns a function that picks options at random, and the same ones for the same seed. */
export function chooser(seed: number): Choose {
  let count = 0;
  return <T>(options: readonly T[]) =>
    options[hash('sha256', `${seed} ${count++}`, 'buffer').readUInt32BE() % options.length] as T;
}

/** Picks a step that is possible in the model's state. */
export function nextStep(model: Model, choose: Choose): Step {
  const { site, follow, frozen } = model;
  const release = choose(RELEASES);
  const host = choose(site.members);
  const version = choose(site.versions.slice(-10).filter(({ succeeded }) => succeeded));
  const reverted = model.commits.findLast((other) => other !== model.head);
  const { offline } = site.host('b');
  const isAsking = follow?.state === 'awaiting-approval';
  const trouble = (target: Release | undefined) => troubleOn(site, host, target, choose);
  const failure = choose([undefined, undefined, undefined, { is: 'fail', host: host.name } as const]);
  const weighted: readonly (readonly [number, Step])[] = [
    [4, { is: 'apply', release, trouble: trouble(release) }],
    [host.offline ? 0 : 2, { is: 'apply', release, limit: host.name, trouble: trouble(release) }],
    [3, { is: 'rollback', version: version.number, trouble: trouble(version.release) }],
    [
      host.offline ? 0 : 2,
      { is: 'rollback', version: version.number, limit: host.name, trouble: trouble(version.release) },
    ],
    [site.undoable ? 5 : 0, { is: 'undo', trouble: trouble(site.undoable?.targets.get(host)?.release) }],
    [follow ? 6 : 1, { is: 'commit', release, trouble: failure }],
    [follow && reverted ? 3 : 0, { is: 'revert', release: reverted ?? release }],
    [follow ? 0 : 8, { is: 'follow', needsApproval: choose([false, false, true]) }],
    [follow ? 1 : 0, { is: 'unfollow' }],
    [follow ? 2 : 0, { is: 'sync' }],
    [isAsking && !frozen && !follow.isPlanStale ? 10 : 0, { is: 'approve', trouble: failure }],
    [isAsking ? 2 : 0, { is: 'refuse' }],
    frozen ? [6, { is: 'thaw' }] : [2, { is: 'freeze' }],
    [2, { is: 'schedule' }],
    [4, { is: 'runbook', isScheduled: choose([false, true]) }],
    [2, { is: 'edit', host: host.name }],
    [site.hosts.some(({ edited }) => edited) ? 10 : 0, { is: 'repair' }],
    [2, { is: 'rotate' }],
    offline ? [6, { is: 'reconnect' }] : [1, { is: 'disconnect' }],
    [site.hosts.length < 3 ? 1 : 0, { is: 'join' }],
    [1, { is: 'prune' }],
    [1, { is: 'restart' }],
  ];
  return choose(weighted.flatMap(([weight, step]) => Array<Step>(weight).fill(step)));
}

/** Only a host that the run changes can hold it up. */
function troubleOn(site: SiteModel, host: Instance, target: Release | undefined, choose: Choose): Trouble | undefined {
  const is = choose([
    undefined,
    undefined,
    undefined,
    undefined,
    'fail',
    'fail',
    'cancel',
    'cancel',
    'restart',
  ] as const);
  return is && target && !host.offline && site.differs(host, target) ? { is, host: host.name } : undefined;
}
