import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { numberOrText, table } from '../contract/schema.ts';
import { validateSchedule } from './schedule.ts';

const line = z.string().regex(/^[^\n\r]*$/, 'must not contain a line break');

export const cron = defineKind({
  kind: 'cron',
  summary: 'A command that cron runs, in a file in /etc/cron.d.',
  params: z.strictObject({
    name: z
      .string()
      .max(100)
      .regex(/^[A-Za-z0-9_-]+$/, 'must contain only letters, digits, "_" and "-", because cron ignores other files')
      .describe('The name of the file. This is its key.'),
    schedule: z
      .string()
      .max(200)
      .check(({ value, issues }) => {
        const why = validateSchedule(value);
        if (why !== undefined) issues.push({ code: 'custom', input: value, message: why });
      })
      .describe(
        'When: minute, hour, day of the month, month, day of the week, as in crontab(5), or `@daily` and the like.',
      ),
    user: z
      .string()
      .regex(/^[A-Za-z_][A-Za-z0-9_.-]{0,31}\$?$/, 'must be a user name of letters, digits, "_", "-" and "."')
      .default('root')
      .describe('The user that runs it. Plans warn if the user has been deleted, because cron then skips the job.'),
    command: line
      .min(1)
      .max(5000)
      .refine(
        (command) => secretsIn(command).length === 0,
        'must not contain a secret, because command lines are public. Use `environment`',
      )
      .describe('The shell command line. `%` needs no escaping.'),
    environment: table(
      z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, 'a variable name must contain only letters, digits and "_"'),
      numberOrText(
        line
          .max(1000)
          .refine(
            (value) => !(value.includes('"') && value.includes("'")),
            'must not contain both single and double quotes, which cron cannot escape',
          ),
      ),
    )
      .optional()
      .describe('Environment variables, such as `MAILTO`. Nothing in them is expanded.'),
  }),
  key: ({ name }) => name,
  example: `cron('backup', { schedule: '17 3 * * *', user: 'backup', command: '/usr/local/bin/backup', environment: { MAILTO: '' } })`,
  holdsData: false,
  notes: [
    'Needs the package cron, which notices a changed file within a minute. Plans warn if it is not installed, not running or not enabled, or if the user was deleted.',
    'The package cron accepts at most 998 bytes for the command and for each variable with its name. Longer ones are refused.',
    'Use `timer` for work that should not start on all hosts at once, or must not run twice at the same time.',
    'Only users in /etc/passwd are found, not those of a directory service.',
    'Only root can read the file, because its variables may contain secrets.',
  ],
});

export type CronParams = ParamsOf<typeof cron>;
