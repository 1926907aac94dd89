import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, argumentList, environmentTable, mayStop, resourceIds } from '../contract/schema.ts';

export const command = defineKind({
  kind: 'command',
  summary: 'Runs a program, with guards that say when it is no longer needed.',
  params: z.strictObject({
    name: z.string().min(1).max(200).describe('What the command is for, in your words. This is its key.'),
    argv: argumentList.describe(
      'The program and its arguments. No shell is used; if you need one, write `["sh", "-c", "…"]`.',
    ),
    unless: argumentList
      .optional()
      .describe(
        'A command that changes nothing. If it exits with 0 within 30 s, there is nothing to do. It also uses `user`, `directory` and `environment`.',
      ),
    runOn: resourceIds
      .optional()
      .describe(
        'Runs it only after one of these resources changes, given as `KIND:KEY`. The run stays pending on the host until the command succeeds.',
      ),
    creates: absolutePath.optional().describe('A path. If it exists, there is nothing to do.'),
    timeoutMs: z
      .int()
      .min(1_000)
      .max(604_800_000)
      .default(300_000)
      .describe('How long the command may run before it is stopped and the step fails, in milliseconds.'),
    user: accountName.optional().describe('The user that runs it. Default: root.'),
    directory: absolutePath.optional().describe('The working directory. Default: `/`.'),
    environment: environmentTable
      .optional()
      .describe('Environment variables. Use them for secrets, because they are never displayed.'),
    tty: z.boolean().default(false).describe('Runs it in a terminal, for programs that show progress only there.'),
    changesNothing: z
      .boolean()
      .optional()
      .describe(
        'Marks the command as making no relevant changes. It runs on every apply that needs it, and is not reported as a change.',
      ),
    mayStop,
    onInterrupted: z
      .enum(['rerun', 'fail'])
      .default('fail')
      .describe(
        'What to do if the host loses power in the middle: run it again, or fail. With `unless` or `creates`, the guard decides instead.',
      ),
  }),
  key: ({ name }) => name,
  actsOn: ['runOn'],
  alongside: () => ({}),
  example: `command('create the schema', {
  argv: ['/opt/app/bin/migrate', '--all'],
  unless: ['/opt/app/bin/migrate', '--check'],
  user: 'app',
  environment: { DATABASE_PASSWORD: params.password },
})`,
  disturbs: ({ action }) => (action === 'keep' ? undefined : 'may stop'),
  holdsData: false,
  notes: [
    'Without `unless`, `creates` or `runOn`, it runs on every apply, and every plan says so.',
    'The guard must pass after the command has run, or the step fails.',
    '`unless` sees a read-only file system with a private /tmp. If it must write, set `guardWrites: true`.',
    'Lines of its output that start with `warning: ` are shown as warnings in the result. Their code is `command_warning`, unless the line ends with another, such as `[code: shop.cache_cold]`.',
    'It runs in a transient systemd unit, so it continues when the agent stops or is replaced.',
    'Programs that it leaves in the background, even with `nohup` or `setsid`, are stopped when it exits. The result warns about them. Use `unit` and `service` for a program that must keep running.',
  ],
});

export type CommandParams = ParamsOf<typeof command>;
