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
import { RESTORABLE, timeOf } from '../recipes.ts';
import type { Decision } from './decide.ts';
import type { Params } from './params.ts';
import { task } from './program.ts';

type Context = RecipeContext<Params, Decision> & Members;

const run = (context: Context, name: string, ...args: readonly string[]) =>
  act.command(task(context, name, ...args), { name, deadline: BACKUP_DEADLINE_MS });

function requireBackups({ use, params, given }: Context): string {
  if (given.from !== undefined) refuse(`${use} restores from its own repository. Omit --from`);
  return params.backups?.path ?? refuse(`${use} has no \`backups\` in the site`);
}

const takeBackup = (context: Context, on: Host, ...options: readonly string[]): Step =>
  step.run('backup', `take a full backup on ${on.name}`, {
    on,
    run: [run(context, 'backup-primary', 'full', ...options)],
  });

export function backup(context: Context): Recipe {
  requireBackups(context);
  const primary = context.members.find(({ name }) => name === context.decided.primary);
  return { steps: [takeBackup(context, primary ?? refuse(`${context.use} has no primary`))] };
}

/** Without a time, a restore ends silently where the archive does. With one, it fails if the archive ends earlier. */
function archiveSteps(context: Context, primary: Host | undefined, time: string): readonly Step[] {
  const { unarchived } = context.given;
  if (unarchived !== undefined && unarchived !== 'discard') refuse('The only value of --with unarchived is discard');
  if (primary === undefined && (time !== '' || unarchived !== undefined)) return [];
  const action = run(context, primary === undefined ? 'no-primary' : 'archive');
  return [
    step.run('archive', 'archive the latest changes', { on: primary ?? bootstrapNode(context.members), run: [action] }),
  ];
}

/** Restores one member, and has the others copy it. Patroni cannot start on a member until its marker is removed. */
export function restore(context: Context): Recipe {
  const { use, members, decided } = context;
  const { unarchived: _, ...given } = context.given;
  const [repository, time, first] = [requireBackups(context), timeOf({ given }), bootstrapNode(members)];
  const others = members.filter(({ name }) => name !== first.name);
  const primary = members.find(({ name }) => name === decided.primary);
  // The primary stops last, so that no replica is promoted and starts another timeline.
  const stopping = [...members.filter((host) => host !== primary), ...(primary === undefined ? [] : [primary])];
  const noReturn = `${use} goes back to ${time || 'the end of its archive'}. The present data stays in ${decided.data}.before-restore-DATE`;
  const suffix = time.replace(/\D/g, '');
  return {
    steps: [
      step.require('restorable', 'the backup can be restored', {
        on: members,
        ask: ask.command(['bash', '-c', RESTORABLE, 'restorable', use, decided.data, repository, time, ''], {
          ...{ reads: 'everything', timeoutMs: 30_000 },
          until: ({ exitCode, stderr }) => exitCode === 0 || stderr.trim(),
        }),
      }),
      ...archiveSteps(context, primary, time),
      // With the time in their names, the steps run again if the recipe is resumed with another time.
      ...stopping.map((on) =>
        step.run(`stop-${members.indexOf(on) + 1}-${suffix}0`, `stop ${on.name}, and move its data aside`, {
          on,
          run: [run(context, 'archive'), run(context, 'set-aside')],
          noReturn,
        }),
      ),
      step.run(`recover-${suffix}0`, `restore the backup on ${first.name}`, {
        on: first,
        run: [run(context, 'restore', time)],
      }),
      ...members.map((on, index) =>
        step.run(`release-${index + 1}-${suffix}0`, `let ${on.name} start`, { on, run: [run(context, 'release')] }),
      ),
      step.apply(`start ${first.name}`, first, { params: { restoring: true } }),
      step.apply('copy the data to the other members', others, { params: { restoring: true } }),
      step.run('settle', 'publish the shared settings', { on: first, run: [run(context, 'finish-settings')] }),
      // The operator may want to try another time, which needs the older backups.
      takeBackup(context, first, '--no-expire-auto'),
      step.run('replaced', 'check that no member has its previous data', {
        on: members,
        run: [run(context, 'verify-replaced')],
      }),
      step.run('count', 'read every table', { on: first, run: [run(context, 'count-rows')] }),
    ],
  };
}
