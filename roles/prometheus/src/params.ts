import { duration, z } from '@rolecall/roles';
import { Scraped } from './targets.ts';

/** Any value that Prometheus accepts in its configuration. */
const anything = z.json();

/** Parameters of the `prometheus` role. */
export const params = z.object({
  /** Targets to scrape: outputs of other roles, such as `[nodes.outputs, cache.outputs]`, or literal lists. */
  scrape: z.array(Scraped),
  /** Additional jobs, in `scrape_configs` format. A job named `prometheus` replaces the role's own. */
  jobs: z.array(z.looseObject({ job_name: z.string().min(1) }).catchall(anything)).default([]),
  interval: duration.prefault('15s'),
  /** How long to keep metrics. If omitted, the host's current retention is kept (15 days on a new host). */
  retention: duration.optional(),
  /**
   * Allows shortening the retention of a server that was set up by hand, which deletes older data.
   * @default false
   */
  deleteOlder: z.boolean().default(false),
  /**
   * Turns off the start guard, for a data disk that is expected to be blank after a boot.
   * @default false
   */
  ephemeral: z.boolean().default(false),
  /** Port to listen on. If omitted, the host's current port is kept (9090 on a new host). */
  port: z.int().min(1).max(65_535).optional(),
  /** Rule groups, keyed by file name: `{ disks: [{ name: 'disks', rules: [{ alert: 'Full', expr: '…' }] }] }`. */
  rules: z
    .record(
      z.string().regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*$/, 'a rule file name may only contain letters, digits and "_.-"'),
      z.array(z.looseObject({ name: z.string().min(1) }).catchall(anything)),
    )
    .default({}),
  /** Alertmanagers to send alerts to. */
  alertmanagers: z
    .array(z.object({ address: z.string().min(1), port: z.int().min(1).max(65_535).default(9093) }))
    .default([]),
  /** Other sections of prometheus.yml, such as `remote_write`, and additional keys for `global`. */
  settings: z.record(z.string(), anything).default({}),
});
export type Params = z.output<typeof params>;
