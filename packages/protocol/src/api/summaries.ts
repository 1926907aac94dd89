import { z } from 'zod';
import { HostName, RunId, UseName } from '../ids.ts';
import { Fault } from '../outcome.ts';
import { StoredEvent } from '../run-event.ts';
import { Expression, HostHealth } from './fleet.ts';
import { answers } from './route.ts';
import { RunRow } from './runs.ts';
import { HostSummary } from './sites.ts';
import { Severity, VULNERABILITY_STATES } from './vulnerabilities.ts';

/** Hosts that have the same value at a path. */
export const HostGroup = z.strictObject({
  title: z.string(),
  hosts: z.partialRecord(HostHealth, z.array(HostName)),
});
export type HostGroup = z.infer<typeof HostGroup>;

const state = z.enum(VULNERABILITY_STATES);

/** Methods that aggregate on the controller, so that pages stay fast for large fleets. */
export const summaryRoutes = {
  /** Groups all hosts by a label or a fact. Groups beyond the 60 largest are merged. */
  'hosts.map': answers('view', z.strictObject({ by: z.string().max(256).nullable() }), z.array(HostGroup)),
  /** Counts the hosts that match, and the hosts that have not reported the necessary facts. */
  'hosts.count': answers(
    'view',
    z.strictObject({ where: Expression }),
    z.strictObject({ count: z.int(), unknown: z.int() }),
  ),
  /** Counts the applies that started between each two consecutive times, and their distinct changes. */
  'runs.activity': answers(
    'view',
    z.strictObject({ times: z.array(z.int().min(0)).min(2).max(32) }),
    z.strictObject({
      periods: z.array(z.strictObject({ applies: z.int(), failed: z.int(), changes: z.int() })),
      /** There were too many runs, so the oldest were not counted. */
      truncated: z.boolean(),
    }),
  ),
  /** Returns the latest backup and drill of each cluster in the run history. */
  'runs.backups': answers(
    'view',
    z.strictObject({}),
    z.array(z.strictObject({ site: z.string(), use: UseName, backup: RunRow.nullable(), drill: RunRow.nullable() })),
  ),
  /** Summarises a run. It has ended once `events` contains `finished`. */
  'runs.summary': answers(
    'view',
    z.strictObject({ run: RunId }),
    z.strictObject({
      /** The number of events so far. */
      length: z.int(),
      /** The events that start, pause, promote, cancel and finish the run. */
      events: z.array(StoredEvent),
      /** The finished instances, grouped by result. `more` counts the omitted groups. */
      results: z.array(
        z.strictObject({
          outcome: z.string(),
          count: z.int(),
          names: z.string(),
          fault: Fault.pick({ code: true, message: true }).nullable(),
        }),
      ),
      more: z.int(),
    }),
  ),
  /** Lists vulnerabilities by urgency and number of hosts. `search` matches part of an id or a package name. */
  'vulnerabilities.summary': answers(
    'view',
    z.strictObject({ where: Expression, state: state.optional(), search: z.string().max(200).optional() }),
    z.strictObject({
      counts: z.record(state, z.int()),
      rows: z.array(
        z.strictObject({
          id: z.string(),
          state,
          severity: Severity.nullable(),
          needsPro: z.boolean(),
          packages: z.array(z.string()),
          hosts: z.int(),
        }),
      ),
      more: z.int(),
      unknown: z.array(z.strictObject({ why: z.string(), hosts: HostSummary })),
      unknownHosts: z.int(),
    }),
  ),
} as const;
