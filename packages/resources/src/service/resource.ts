import type { Difference } from '@rolecall/protocol';
import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { mayStop, resourceIds } from '../contract/schema.ts';
import { isTemplate, unitName } from '../host/unit-name.ts';
import { clashOf } from './conflict.ts';

/** Returns true if the service is only being started, so it was not running before. */
const isStart = (difference: Difference): boolean =>
  difference.property === 'running' && difference.how === 'value' && difference.from === false;

/** Returns true if the only change is a reload. That stops nothing, so no drain is needed. */
const isReload = ([first, ...rest]: readonly Difference[]): boolean =>
  first?.property === 'owed' &&
  first.how === 'value' &&
  rest.length === 0 &&
  Array.isArray(first.from) &&
  first.from.length > 0 &&
  first.from.every((pending) => String(pending).startsWith('reload: '));

const onlyAffectsBoot = (differences: readonly Difference[]): boolean =>
  differences.length === 1 && differences[0]?.property === 'enabled';

export const service = defineKind({
  kind: 'service',
  summary: 'Whether a systemd unit is enabled and running, and what restarts it.',
  params: z
    .strictObject({
      name: z
        .string()
        .max(200)
        .regex(/^[A-Za-z0-9:_.\\@-]+$/, 'must be a unit name, such as redis-server or backup.timer')
        .refine((name) => !name.startsWith('-') && !name.startsWith('.'), 'must not start with "-" or "."')
        .refine(
          (name) => !isTemplate(unitName(name)) && !name.endsWith('@'),
          'a template unit cannot run. Name an instance, such as app@one',
        )
        .describe('The unit, with or without `.service`. `app@one` is an instance of a template. This is its key.'),
      enabled: z.boolean().optional().describe('Whether it starts at boot. Default: not managed.'),
      running: z
        .boolean()
        .optional()
        .describe('Whether it is running. Set `enabled` too, so that this holds after a reboot. Default: not managed.'),
      masked: z
        .boolean()
        .optional()
        .describe(
          '`true`: nothing can start it, not even another unit that needs it (`systemctl mask`). It keeps running unless you add `running: false`. `false`: removes a mask. Default: a masked unit stays masked.',
        ),
      restartOn: resourceIds
        .optional()
        .describe(
          'Resources that restart it when they change, as `KIND:KEY`. The host remembers a restart until it is done.',
        ),
      reloadOn: resourceIds
        .optional()
        .describe('Resources that reload it when they change, as `KIND:KEY`. A restart counts as a reload.'),
      reloadCommand: z
        .array(z.string().min(1).max(4_096))
        .min(1)
        .max(64)
        .refine(
          (args) => secretsIn(args.join(' ')).length === 0,
          'must not contain a secret, because command lines are displayed',
        )
        .optional()
        .describe(
          'A program and its arguments to run as root for `reloadOn`, instead of `systemctl reload`, for units that cannot reload. No shell is used.',
        ),
      restart: z
        .enum(['now', 'later'])
        .optional()
        .describe(
          '`later`: every plan shows pending restarts and reloads, but they are deferred until the service next starts or you apply with `--restart`. Default: `now`.',
        ),
      undoFailedRestart: z
        .union([z.boolean(), z.strictObject({ unlessChanged: z.array(z.string().max(4_096)).max(1_000) })])
        .optional()
        .describe(
          'If only its configuration changed and it does not come back, restores those files and starts it again. The step still fails. Nothing is undone if `unlessChanged` differs from the last apply, so list its data paths and its accounts there.',
        ),
      mayStop,
    })
    .refine(({ masked, enabled, running }) => !masked || !(enabled || running), {
      path: ['masked'],
      message: 'a masked service cannot be enabled or running',
    }),
  key: ({ name }) => name.replace(/\.service$/, ''),
  actsOn: ['restartOn', 'reloadOn'],
  clash: clashOf,
  alongside: () => ({}),
  example: `service('redis-server', { enabled: true, running: true, restartOn: [conf] })`,
  disturbs: ({ action, differences }) =>
    (action === 'update' || action === 'restore') &&
    !differences.some(isStart) &&
    !isReload(differences) &&
    !onlyAffectsBoot(differences)
      ? 'stops'
      : 'may stop',
  holdsData: false,
  notes: [
    'Several roles may declare one service, each with its own `restartOn` and `reloadOn`. They must agree on `restart`, and on any other parameter that both set.',
    'If another role writes a resource that both declare, the restart stays pending until this role is applied, usually in the same run.',
    'After a start or restart, the service must still be running a moment later, without another restart. Otherwise the step fails with the last lines of its journal.',
    'When a role is first applied to a host, that check overlaps with the files, links, directories, units, timers and services that it creates next, so those may exist after a failure. Everything else, including commands and restarts, waits for it.',
    'A unit that does not exist counts as disabled and stopped. That is an error only if it should be enabled or running.',
    'Only `masked: false` unmasks a unit, and a static unit cannot be enabled. Both are reported before anything changes. An alias stands for its unit.',
    'If another unit starts a static or indirect unit despite `enabled: false`, every plan names that unit.',
    'Starting the service also clears a pending restart. `restartOn` does not start a stopped service.',
  ],
});

export type ServiceParams = ParamsOf<typeof service>;
