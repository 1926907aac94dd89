import { judgeFindings } from './faithfulness.ts';
import { verdictsOn } from './keywords.ts';
import { specialVariablesOf } from './variable-checks.ts';

const SURROUNDINGS = {
  level: 'play',
  hasSite: true,
  hasHostTasks: true,
  mayRunAlways: () => false,
  mayLeaveCheckMode: () => false,
} as const;

test.each([
  [{ serial: 1 }, true, 1, 0],
  [{ serial: 1 }, false, 0, 0],
  [{ run_once: true }, true, 1, 0],
  [{ run_once: true }, false, 0, 0],
  [{ become_flags: '-i' }, false, 1, 0],
  [{ no_log: true }, true, 0, 1],
  [{ ignore_errors: true }, true, 0, 0],
])('%j (several hosts: %s) gives %i reasons to refuse and %i warnings', (entry, hasSeveralHosts, ...counts) => {
  const differences = verdictsOn({ ...SURROUNDINGS, entry });
  const { reasons, warnings } = judgeFindings({ left: [], differences }, hasSeveralHosts);
  expect([reasons.length, warnings.length]).toEqual(counts);
});

test.each(['ansible_env.SSH_CLIENT', 'playbook_dir', 'role_path | dirname'])(
  '%s may differ, so it is refused',
  (code) => {
    const differences = [...specialVariablesOf([`{{ ${code} }}`]).values()];
    expect(judgeFindings({ left: [], differences }, false).reasons).toHaveLength(1);
  },
);
