import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Difference, Outcome } from './context.ts';
import type { Rated } from './faithfulness.ts';
import type { ConvertedRole } from './role-writer.ts';

/** Something that the user must know about, and where it is in the Ansible project. */
export interface Finding extends Rated {
  /** The role or play. */
  readonly role: string;
  readonly at: string;
  readonly what: string;
}

export interface Findings {
  /** Unconverted tasks, keywords and settings. Each has a `todo` in the generated code. */
  readonly left: readonly Finding[];
  /** Converted tasks, keywords and settings that behave differently. */
  readonly differences: readonly Finding[];
  /** Ansible's own warnings about the project. */
  readonly warnings: readonly string[];
  /** The errors of a plan with made-up facts. */
  readonly failures?: readonly Finding[];
}

function procedureIn(outcomes: readonly Outcome[]): readonly Difference[] {
  const steps = outcomes.filter(({ is }) => is === 'on the host');
  const count = steps.length === 1 ? '1 task is a step' : `${steps.length} tasks are steps`;
  const what = `${count} of a procedure and not a desired state. Plans predict host tasks only as far as check mode can, and rollbacks do not undo them`;
  return steps[0] === undefined ? [] : [{ at: steps[0].at, what, impact: 'none' }];
}

/** Collects the findings of converted roles and plays, after those that concern the whole project. */
export function findingsOf(roles: readonly ConvertedRole[], project: Partial<Findings> = {}): Findings {
  const left = roles.flatMap(({ name: role, outcomes }) =>
    outcomes
      .filter(({ is }) => is === 'left')
      .map(({ at, name, why }) => ({ role, at, what: name === '' ? `${why}` : `${name}: ${why}` })),
  );
  const differences = roles.flatMap(({ name: role, differences: own, outcomes }) =>
    [...procedureIn(outcomes), ...own].map((difference) => ({ role, ...difference })),
  );
  // Omitted tasks and exposed values come first, because only the first differences are printed.
  const isUrgent = ({ what }: Finding) =>
    Number(/^omitted|of a procedure|no_log` is lost|any_errors_fatal|as root|in plain text/.test(what));
  const unique = new Map(
    [...(project.differences ?? []), ...differences].map((finding) => [JSON.stringify(finding), finding]),
  );
  return {
    left: [...(project.left ?? []), ...left],
    differences: [...unique.values()].sort((a, b) => isUrgent(b) - isUrgent(a)),
    warnings: project.warnings ?? [],
  };
}

const ALWAYS_DIFFERENT = [
  'Hosts do not wait for each other between the tasks of a play. A play starts when the previous one has succeeded on all of its hosts.',
  'A failed `assert` or `fail` that only depends on variables and facts fails the plan for all hosts.',
  'Tasks that manage the same file, package, user or service become one resource, at the position of the first.',
  '`debug` is omitted, so an undefined variable in its message does not stop the host. Use `assert`.',
  'Commands do not start in the home of the login user, and do not see /etc/environment. Use `chdir` and `environment`.',
  'A handler that was notified before a failure runs at the next apply.',
  'A file that a task manages as a non-root user belongs to that user, unless the task sets `owner`.',
  'A file without `owner` belongs to the owner of its directory, if the play sets that. In any other directory of a user, the plan rejects a file of root.',
  'A rollback restores files, but runs no handlers, so services keep their new configuration. To go back, restore the variables and apply.',
  'The plan rejects `lineinfile` and `blockinfile` on a symbolic link, and `copy` and `template` to a directory that is not standard and has no final `/`. Name the file itself.',
  'The agent refuses to write into a directory that other regular users can change, and to replace a file with several hard links. The plan warns about it. Use `t.onHost` for such a task.',
  'A new file or directory does not get the group of a setgid directory, unless the task sets `group`.',
  "Commands and modules run with LC_ALL=C.UTF-8 instead of the host's locale. Set LC_ALL in `environment` for programs such as initdb.",
  'An apply of the site selects whole plays, not tasks. To select tasks by tag, apply the playbook itself with `--tags`.',
  'Commands run without a login session, and programs that they leave in the background are stopped. As root they start in /root, and as another user in /.',
  'Before 2.19, Ansible turns a string that looks like a list or dictionary into one, and writes it back in its own format. The site only does that for loops and for variables that are assembled from several parts. Elsewhere, use `from_json`.',
  "Packages are installed with their recommendations, whatever the host's apt configuration says, unless the task sets `install_recommends`.",
  'In the patterns of `lineinfile`, `\\w`, `\\d` and `\\b` only match ASCII. Use `t.onHost` for other text.',
  'A fact or loop item that contains `{{ }}` is not evaluated again, as it is before Ansible 2.19.',
  'If you apply only a later play, its host tasks read the results that earlier plays left in a previous apply.',
  'Facts are always available, even with `gather_facts: false`.',
  'As in Ansible, deleting or skipping a task removes nothing from the hosts. Neither does `controller destroy`.',
];

const CONVERSIONS: Readonly<Record<Exclude<Outcome['is'], 'left'>, string>> = {
  converted: 'resources',
  'by its module': 'runs the Ansible module',
  'on the host': 'host task',
  language: 'TypeScript, or omitted because it only prints',
  'only looks': 'reads from the host',
  'other system': 'omitted: for another operating system',
};

function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replace(/\s+/g, ' ')).join(' | ')} |`;
  return rows.length === 0 ? 'Nothing.' : [titles, titles.map(() => '---'), ...rows].map(line).join('\n');
}

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

/** Writes IMPORT.md, which lists what is left, what behaves differently and what was converted. */
export function writeReport(
  into: string,
  roles: readonly ConvertedRole[],
  { left, differences, warnings, failures = [] }: Findings,
): void {
  const rows = (findings: readonly Finding[]) => findings.map(({ role, at, what }) => [role, at, what]);
  const converted = roles.flatMap(({ name: role, outcomes }) =>
    outcomes.flatMap(({ at, name, is, why }) =>
      is === 'left' ? [] : [[role, at, name, `${CONVERSIONS[is]}${why ? `, because ${why}` : ''}`]],
    ),
  );
  const parts = [
    '# Import report',
    'An empty plan shows that the hosts match the site today. It does not show that a later change rolls out as it did with Ansible, so read this report before the first apply.',
    'Handlers, dynamic includes and lookups with side effects were not compared with Ansible. Review them yourself.',
    '## Left to convert',
    ...(left.length === 0
      ? []
      : ['Each of these has a `todo` in the code. The site does not compile until all are resolved.']),
    table(['Role or play', 'Location', 'Reason'], rows(left)),
    ...(failures.length === 0
      ? []
      : ['## Fails in a plan with made-up facts', table(['Role or play', 'Location', 'Error'], rows(failures))]),
    '## Behaves differently',
    table(['Role or play', 'Location', 'Difference'], rows(differences)),
    'In every imported site:',
    bullets(ALWAYS_DIFFERENT),
    ...(warnings.length === 0 ? [] : ["## Ansible's warnings", bullets(warnings)]),
    '## Converted',
    table(['Role or play', 'Location', 'Task', 'Result'], converted),
  ];
  writeFileSync(join(into, 'IMPORT.md'), `${parts.join('\n\n')}\n`);
}
