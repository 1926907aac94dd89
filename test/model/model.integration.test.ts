import { STEP_KINDS } from './operator.ts';
import { Releases } from './releases.ts';
import { check, stepsOf } from './sequence.ts';
import type { Step } from './steps.ts';

const SEEDS = [24, 31, 271, 492];
const STEPS = 30;

const releases = new Releases();

beforeAll(() => releases.build());
afterAll(() => releases.close());

test('the seeds cover every kind of step, and every way for a rollback to end', () => {
  const steps = SEEDS.flatMap((seed) => stepsOf(seed, STEPS));
  const covered = steps.flatMap((step) => [
    step.is,
    `${step.is} ${step.trouble?.is ?? 'plain'}`,
    ...('limit' in step ? [`${step.is} limit`] : []),
  ]);
  const ends = ['plain', 'fail', 'cancel', 'restart', 'limit'].flatMap((end) => [`apply ${end}`, `rollback ${end}`]);
  expect([...STEP_KINDS, ...ends].filter((kind) => !covered.includes(kind))).toEqual([]);
});

test.each(SEEDS)('the controller agrees with the model for seed %i', (seed) => check(releases, stepsOf(seed, STEPS)));

const trouble = { is: 'fail', host: 'b' } as const;

test.each<[string, Step[]]>([
  [
    'a rollback runs the migration that a failed apply of its version did not reach',
    [
      { is: 'apply', release: 3, trouble },
      { is: 'rollback', version: 2 },
    ],
  ],
  [
    'a new host gets the version that a rollback restored, although a newer one has the same code',
    [{ is: 'apply', release: 2 }, { is: 'apply', release: 1 }, { is: 'rollback', version: 1 }, { is: 'join' }],
  ],
  [
    'a version that an apply has replaced does not count as rolled back',
    [
      { is: 'apply', release: 2, limit: 'b', trouble },
      { is: 'apply', release: 1 },
      { is: 'rollback', version: 1 },
    ],
  ],
  [
    'a rollback does not bring back the failure of a commit that an operator has deployed',
    [
      { is: 'follow', needsApproval: false },
      { is: 'commit', release: 2, trouble },
      { is: 'apply', release: 2 },
      { is: 'rollback', version: 1 },
    ],
  ],
  [
    'the revert of a release that was rolled back skips the old migration',
    [
      { is: 'follow', needsApproval: false },
      { is: 'commit', release: 3 },
      { is: 'rollback', version: 1 },
      { is: 'revert', release: 1 },
    ],
  ],
  [
    'a commit without changes requests approval if a host is half applied',
    [{ is: 'apply', release: 2, limit: 'b', trouble }, { is: 'follow', needsApproval: true }, { is: 'approve' }],
  ],
  [
    'a run that is cancelled before any change keeps the previous versions',
    [
      { is: 'apply', release: 2 },
      { is: 'apply', release: 1 },
      { is: 'edit', host: 'b' },
      { is: 'rollback', version: 1, trouble: { is: 'cancel', host: 'b' } },
    ],
  ],
  [
    'a commit counts as rolled back only once no host has it',
    [
      { is: 'follow', needsApproval: false },
      { is: 'commit', release: 2 },
      { is: 'undo', trouble },
      { is: 'sync' },
      { is: 'rollback', version: 1, trouble },
      { is: 'sync' },
      { is: 'rollback', version: 1, trouble: { is: 'cancel', host: 'b' } },
      { is: 'sync' },
      { is: 'apply', release: 3, trouble },
      { is: 'sync' },
      { is: 'rollback', version: 1, limit: 'a' },
      { is: 'rollback', version: 1, limit: 'b' },
    ],
  ],
  [
    'a runbook is refused after a limited or failed apply or rollback, until the site has one version',
    [
      { is: 'apply', release: 2, limit: 'a' },
      { is: 'runbook' },
      { is: 'runbook', isScheduled: true },
      { is: 'apply', release: 2, trouble },
      { is: 'runbook' },
      { is: 'apply', release: 2 },
      { is: 'runbook' },
      { is: 'rollback', version: 1, trouble },
      { is: 'runbook' },
      { is: 'rollback', version: 1, limit: 'b' },
      { is: 'runbook', isScheduled: true },
    ],
  ],
  [
    'a repair that a freeze has held does not start on an offline host',
    [{ is: 'freeze' }, { is: 'edit', host: 'b' }, { is: 'repair' }, { is: 'disconnect' }, { is: 'thaw' }],
  ],
])('%s', (_, steps) => check(releases, [{ is: 'apply', release: 1 }, ...steps]));
