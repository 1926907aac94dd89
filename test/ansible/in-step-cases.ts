/** A playbook for h1, h2 and h3. Each of its effects appends a line to a file on its host. */
export interface InStepCase {
  readonly name: string;
  readonly plays: readonly object[];
  readonly files?: Readonly<Record<string, readonly object[]>>;
  /** The effects that Ansible has, in order. Hosts that have the same one in a row are sorted. */
  readonly expected: string;
}

export const EFFECTS = '/run/effects';

/** Returns a task that records `label`. The host `slow` takes long enough for the others to overtake it. */
const effect = (label: string, keywords: object = {}, slow = 'h1') => ({
  shell: `[ {{ inventory_hostname }} != ${slow} ] || sleep 2; echo "$(date +%s%N) ${label}" >>${EFFECTS}`,
  ...keywords,
});

const on = (...hosts: readonly string[]) => ({ when: `inventory_hostname in ${JSON.stringify(hosts)}` });

const failOn = (...hosts: readonly string[]) => ({
  shell: `sleep 1; case {{ inventory_hostname }} in ${hosts.join('|')}) exit 1; esac`,
});

const play = (tasks: readonly object[], keywords: object = {}) => ({
  hosts: 'all',
  gather_facts: false,
  tasks,
  ...keywords,
});

export const IN_STEP_CASES: readonly InStepCase[] = [
  {
    name: 'the others join after the primary has started',
    plays: [play([effect('install', {}, 'h3'), effect('start', on('h1')), effect('join', on('h2', 'h3'))])],
    expected: 'install@h1,h2,h3 start@h1 join@h2,h3',
  },
  {
    name: 'a result on each host chooses the primary',
    plays: [
      play([
        { command: 'hostname', register: 'own', changed_when: false },
        { block: [effect('promote', {}, 'h2'), effect('announce')], when: "own.stdout == 'h2'" },
        effect('follow'),
      ]),
    ],
    expected: 'promote@h2 announce@h2 follow@h1,h2,h3',
  },
  {
    name: 'hosts include different files, and a loop repeats an include',
    plays: [
      play([
        { include_tasks: { file: "tasks-{{ 'primary' if inventory_hostname == 'h1' else 'follower' }}.yml" } },
        { include_tasks: 'turn.yml', loop: ['h2', 'h3'], when: 'inventory_hostname == item' },
      ]),
    ],
    files: {
      'tasks-primary.yml': [effect('start')],
      'tasks-follower.yml': [effect('join')],
      'turn.yml': [effect('stop'), effect('restart', {}, 'h2')],
    },
    expected: 'start@h1 join@h2,h3 stop@h2 restart@h2 stop@h3 restart@h3',
  },
  {
    name: 'a handler on one host runs before the next task on the others',
    plays: [
      play([effect('edit', { ...on('h1'), notify: 'restart' }), { meta: 'flush_handlers' }, effect('connect')], {
        handlers: [effect('restart', { name: 'restart' })],
      }),
    ],
    expected: 'edit@h1 restart@h1 connect@h1,h2,h3',
  },
  {
    name: 'all hosts get the results of run_once, also in a later play',
    plays: [
      play([
        { shell: 'sleep 1; echo token-of-$(hostname)', run_once: true, register: 'token' },
        { set_fact: { leader: '{{ inventory_hostname }}' }, run_once: true },
        { command: 'hostname', run_once: true, delegate_to: 'h3', register: 'other' },
        effect('{{ token.stdout }}-{{ other.stdout }}'),
      ]),
      play([effect('led-by-{{ leader }}')], { hosts: 'h2' }),
    ],
    expected: 'token-of-h1-h3@h1,h2,h3 led-by-h1@h2',
  },
  {
    name: 'a failed host drops out of this play and the next',
    plays: [
      play([failOn('h3'), effect('start', { run_once: true }), effect('join')]),
      play([effect('later')], { any_errors_fatal: true }),
    ],
    expected: 'start@h1 join@h1,h2 later@h1,h2',
  },
  {
    name: 'a failed run_once task stops all hosts',
    plays: [play([effect('first'), { ...failOn('h1'), run_once: true }, effect('second')]), play([effect('later')])],
    expected: 'first@h1,h2,h3',
  },
  {
    name: 'any_errors_fatal stops all hosts after the task',
    plays: [
      play([effect('first'), effect('second'), failOn('h2'), effect('third')], { any_errors_fatal: true }),
      play([effect('later')]),
    ],
    expected: 'first@h1,h2,h3 second@h1,h2,h3',
  },
  {
    name: 'max_fail_percentage tolerates one failure, but not two',
    plays: [play([failOn('h1'), effect('first'), failOn('h2'), effect('second')], { max_fail_percentage: 40 })],
    expected: 'first@h2,h3',
  },
  {
    name: 'a rescued host rejoins, and the playbook stops once a whole play has failed',
    plays: [
      play([{ block: [failOn('h1')], rescue: [effect('rescue')] }, effect('next')]),
      play([failOn('h2')], { hosts: 'h2' }),
      play([effect('later')]),
    ],
    expected: 'rescue@h1 next@h1,h2,h3',
  },
];
