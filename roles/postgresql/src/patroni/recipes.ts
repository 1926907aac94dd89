import {
  act,
  ask,
  bootstrapNode,
  type Host,
  type Members,
  type Recipe,
  type RecipeContext,
  refuse,
  type Step,
  step,
} from '@rolecall/roles';
import { BACKUP_DEADLINE_MS } from '../backups.ts';
import { RESTORABLE, recoveryTargetOf, targetId, timeOf, unarchivedOf } from '../recipes.ts';
import type { Decision } from './decide.ts';
import type { Params } from './params.ts';
import { inlineTask, task } from './program.ts';

type Context = RecipeContext<Params, Decision> & Members;

const run = (context: Context, name: string, ...args: readonly string[]) =>
  act.command(task(context, name, ...args), { name, deadline: BACKUP_DEADLINE_MS });

/** For the steps that come before a member is applied. */
const runInline = (context: Context, name: string, ...args: readonly string[]) =>
  act.command(inlineTask(context, name, ...args), { name, deadline: BACKUP_DEADLINE_MS });

function requireBackups({ use, params, given }: Context): string {
  if (given.from !== undefined) refuse(`${use} restores from its own repository. Omit --from`);
  return params.backups?.path ?? refuse(`${use} has no \`backups\` in the site`);
}

const takeBackup = (context: Context, on: Host, name = 'backup', ...options: readonly string[]): Step =>
  step.run(name, `take a full backup on ${on.name}`, {
    on,
    run: [run(context, 'backup-primary', 'full', ...options)],
  });

export function backup(context: Context): Recipe {
  requireBackups(context);
  const primary = context.members.find(({ name }) => name === context.decided.primary);
  return { steps: [takeBackup(context, primary ?? refuse(`${context.use} has no primary`))] };
}

/** A restore with a time needs no primary, because it fails if the archive ends before that time. */
function archiveSteps(context: Context, primary: Host | undefined, until: string): readonly Step[] {
  const unarchived = unarchivedOf(context);
  if ((unarchived === 'discard' && timeOf(context) === '') || (primary === undefined && until !== '')) return [];
  const on = primary ?? bootstrapNode(context.members);
  return [
    step.run('archive', 'archive the latest changes', { on, run: [runInline(context, 'archive', until, unarchived)] }),
  ];
}

const checkSteps = (context: Context, repository: string, until: string): readonly Step[] => [
  step.require('restorable', 'the backup can be restored', {
    on: context.members,
    ask: ask.command(
      ['bash', '-c', RESTORABLE, 'restorable', context.use, context.decided.data, repository, timeOf(context), ''],
      {
        ...{ reads: 'everything', timeoutMs: 30_000 },
        until: ({ exitCode, stderr }) => exitCode === 0 || stderr.trim(),
      },
    ),
  }),
  ...context.members.map((on, index) =>
    step.run(`check-${index + 1}-${targetId(until)}`, `check the version, space and memory on ${on.name}`, {
      on,
      run: [
        runInline(
          context,
          'check-restore',
          until,
          unarchivedOf(context),
          on.name === bootstrapNode(context.members).name ? 'recovers' : 'copies',
        ),
      ],
    }),
  ),
];

/** Restores one member, and has the others copy it. Patroni cannot start on a member until its marker is removed. */
export function restore(context: Context): Recipe {
  const { use, members, decided } = context;
  const [repository, until, first] = [requireBackups(context), recoveryTargetOf(context), bootstrapNode(members)];
  const others = members.filter(({ name }) => name !== first.name);
  const primary = members.find(({ name }) => name === decided.primary);
  // The primary stops last, so that no replica is promoted and starts another timeline.
  const stopping = [...members.filter((host) => host !== primary), ...(primary === undefined ? [] : [primary])];
  const noReturn = `${use} goes back to ${until || 'the end of its archive'}. The present data stays in ${decided.data}.before-restore-DATE`;
  const target = targetId(until);
  return {
    steps: [
      ...checkSteps(context, repository, until),
      ...archiveSteps(context, primary, until),
      ...stopping.map((on) =>
        step.run(`stop-${members.indexOf(on) + 1}-${target}`, `stop ${on.name}, and move its data aside`, {
          on,
          run: [runInline(context, 'set-aside')],
          noReturn,
        }),
      ),
      step.run(`recover-${target}`, `restore the backup on ${first.name}`, {
        on: first,
        run: [runInline(context, 'restore', until, unarchivedOf(context))],
      }),
      ...members.map((on, index) =>
        step.run(`release-${index + 1}-${target}`, `let ${on.name} start`, { on, run: [run(context, 'release')] }),
      ),
      step.apply(`start ${first.name}`, first, { params: { restoring: true } }),
      ...others.map((on, index) =>
        step.run(`prepare-${index + 1}-${target}`, `compare the result with the previous data of ${on.name}`, {
          on,
          run: [runInline(context, 'prepare-replica', until, unarchivedOf(context), first.address)],
        }),
      ),
      step.apply('copy the data to the other members', others, { params: { restoring: true } }),
      step.run('settle', 'publish the shared settings', { on: first, run: [run(context, 'finish-settings')] }),
      // The operator may want to try another time, which needs the older backups.
      takeBackup(context, first, `backup-${target}`, '--no-expire-auto'),
      step.run('replaced', 'check that no member has its previous data', {
        on: members,
        run: [run(context, 'verify-replaced')],
      }),
      step.run('count', 'read every table', { on: first, run: [run(context, 'count-rows', until)] }),
    ],
  };
}
