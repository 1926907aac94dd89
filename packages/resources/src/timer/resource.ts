import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, argumentList } from '../contract/schema.ts';

const name = (what: string) =>
  z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$/, `${what} name must contain only letters, digits, "_", "-" and "."`);

export const timer = defineKind({
  kind: 'timer',
  summary:
    'A command that systemd runs on a schedule, staggered across hosts, and never at the same time as another one with the same mutex.',
  params: z.strictObject({
    name: name('a timer').describe('The units are `NAME.timer` and `NAME.service`. This is its key.'),
    argv: argumentList
      .refine(([program = '']) => /^[A-Za-z0-9_/]/.test(program), 'the program must be a name or an absolute path')
      .describe('The program and its arguments. No shell is used.'),
    calendar: z
      .string()
      .min(1)
      .max(200)
      .regex(/^[^\n\r%]+$/, 'must be a single-line calendar expression, such as "daily" or "Sun *-*-* 02:00"')
      .describe('When, as in systemd.time(7): `daily`, `*-*-* 01:00`, `Sun *-*-* 02:00`, `*:0/15`.'),
    spreadMs: z
      .int()
      .min(0)
      .max(31 * 86_400_000)
      .default(0)
      .describe(
        'Staggers the start over this many milliseconds after `calendar`. Each host gets its own fixed offset.',
      ),
    catchUp: z.boolean().default(false).describe('Runs it after a boot if its time passed while the host was off.'),
    user: accountName.optional().describe('The user that runs it. Default: root.'),
    directory: absolutePath.optional().describe('The working directory. Default: `/`.'),
    environmentFile: absolutePath
      .optional()
      .describe('A file with `NAME=VALUE` lines for its environment. Use it for secrets.'),
    timeoutMs: z
      .int()
      .min(1_000)
      .max(31 * 86_400_000)
      .default(86_400_000)
      .describe(
        'How long it may run before it is stopped and fails, in milliseconds. Includes time spent waiting for the mutex.',
      ),
    mutex: name('a mutex')
      .optional()
      .describe('A name. Of all timers with the same mutex, one runs at a time on a host, and the others wait.'),
    mutexWaitMs: z
      .int()
      .min(0)
      .max(31 * 86_400_000)
      .default(3_600_000)
      .describe('How long to wait for the mutex before it fails, in milliseconds.'),
  }),
  key: ({ name: key }) => key,
  example: `timer('cassandra-repair', {
  argv: ['/usr/bin/nodetool', 'repair', '-pr'],
  calendar: 'Sun *-*-* 01:00',
  spreadMs: 6 * 86_400_000,
  user: 'cassandra',
  mutex: 'heavy',
})`,
  holdsData: false,
  notes: [
    "systemd derives the time of each host from /etc/machine-id and the timer's name (`FixedRandomDelay=`), so it stays the same over boots and changes. This needs systemd 247 (Debian 11, Ubuntu 22.04). An older one picks a new time each time.",
    'Two runs of one timer never overlap, with or without a mutex. A run that waits too long for its mutex fails with exit code 75.',
    'An apply never starts the job, even if its new time has already passed today. If the timer is changed or removed, a run in progress is allowed to finish.',
    'Plans warn if the last run failed, if no further run is scheduled, or if a drop-in overrides the schedule, the command or another declared setting, or adds a condition.',
    '`journalctl -u NAME.service` shows what it did, and `systemctl list-timers` when it runs next.',
  ],
});

export type TimerParams = ParamsOf<typeof timer>;
