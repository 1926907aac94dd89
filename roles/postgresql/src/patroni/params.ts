import { z } from '@rolecall/roles';
import { backups, common, DISTINCT_USERS, hasDistinctUsers, path, restoring } from '../params.ts';

/** Patroni sets these itself, and would ignore the site's values. */
const RESERVED =
  /^(listen_addresses|cluster_name|hot_standby|wal_log_hints|synchronous_standby_names|primary_.*|ssl|ssl_(ca|cert|key)_file)$/;

/** Patroni replaces a lower value with its default, and only logs that. */
const MINIMUM = {
  max_connections: 25,
  max_wal_senders: 3,
  max_replication_slots: 4,
  max_worker_processes: 2,
  max_locks_per_transaction: 32,
  wal_keep_size: 16,
};
const isTooLow = (value: unknown, minimum: number): boolean => Number(`${value}`.replace(/ *MB$/, '')) < minimum;

export const params = common
  .extend({
    /** The major version. It cannot change. */
    version: z.int().min(13).max(18),
    /** The `cluster` output of the role `etcd`, which must use the controller's CA. */
    etcd: z.object({ endpoints: z.array(z.url({ protocol: /^https$/ })).min(1) }),
    /** The data is in the subdirectory `data`. Defaults to `/var/lib/postgresql/USE`. It cannot change. */
    directory: path.optional(),
    /** @default 5432 */
    port: z.int().min(1_024).max(65_535).default(5432),
    /** @default 8008 */
    apiPort: z.int().min(1_024).max(65_535).default(8008),
    /**
     * Acknowledges a write only once a replica has it, and fails over only to that replica.
     * @default true
     */
    synchronous: z.boolean().default(true),
    /**
     * Sizes memory for hosts that run little else.
     * @default true
     */
    tune: z.boolean().default(true),
    /** More keys of Patroni's dynamic configuration, such as `ttl` or `slots`. */
    patroni: z
      .record(z.string(), z.json())
      .refine(
        (all) => !Object.keys(all).some((key) => /^(postgresql|synchronous_mode.*)$/.test(key)),
        'use `settings` and `synchronous`',
      )
      .default({}),
    /** A pgBackRest repository to use instead of the site's `backups`. All members must share it. */
    backups: backups.optional(),
    /** Set by `controller restore` and `drill`. */
    restoring: z.union([z.literal(true), restoring]).optional(),
  })
  .refine(hasDistinctUsers, DISTINCT_USERS)
  .refine(({ settings }) => !Object.keys(settings).some((key) => RESERVED.test(key)), {
    path: ['settings'],
    message: 'cannot set the addresses, certificates or replication, because Patroni manages them',
  })
  .superRefine(({ settings }, context) => {
    for (const [name, minimum] of Object.entries(MINIMUM)) {
      if (isTooLow(settings[name], minimum))
        context.addIssue({ code: 'custom', path: ['settings', name], message: `Patroni needs at least ${minimum}` });
    }
  });
export type Params = z.output<typeof params>;
