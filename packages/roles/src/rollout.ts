import { RolloutSettings, type SoakCheck, type Source } from '@rolecall/protocol';
import { parseDuration } from '@rolecall/protocol/duration';
import { RoleError } from './error.ts';
import type { Duration } from './size.ts';

type BatchSize = number | `${number}%`;

/** A weekly period in which hosts may be changed. */
export interface WindowInput {
  /** Shown by `controller why`. */
  readonly name: string;
  /** The days on which it starts. Defaults to every day. */
  readonly days?: readonly ('Mon' | 'Tue' | 'Wed' | 'Thu' | 'Fri' | 'Sat' | 'Sun')[];
  /** A time of day, such as `'22:00'`. */
  readonly from: string;
  /** If this is earlier than `from`, the window ends on the following day. */
  readonly until: string;
  /** An IANA time zone, such as `'Europe/Berlin'` or `'UTC'`. */
  readonly timeZone: string;
}

/** A period in which no host may be changed. */
export interface FreezeInput {
  /** Shown by `controller why`. */
  readonly name: string;
  /** A local time, such as `'2027-11-25T18:00'`. */
  readonly from: string;
  readonly until: string;
  /** An IANA time zone, such as `'Europe/Berlin'` or `'UTC'`. */
  readonly timeZone: string;
}

/**
 * How a change reaches a role's hosts. For each setting, the command line overrides the use, which overrides the role,
 * which overrides the site. A cluster's own rules still apply if they are stricter.
 *
 * @example
 *   rollout: { canary: 1, batch: '25%', soak: '2m', onFailure: 'rollback' }
 */
export interface RolloutInput {
  /**
   * Number of hosts to change first, from each group of hosts that change alike.
   * @default 0
   */
  readonly canary?: number;
  /**
   * Size of each batch after the canaries. In a list, the last size repeats.
   * @default '100%'
   */
  readonly batch?: BatchSize | readonly BatchSize[];
  /**
   * How long each changed host is watched before it counts as healthy.
   * @default 0
   */
  readonly soak?: Duration;
  /**
   * Number of failed hosts that triggers `onFailure`. A failed canary always triggers it.
   * @default 1
   */
  readonly maxFailed?: number;
  /**
   * `stop` changes no more hosts, `rollback` also restores those that changed, and `continue` changes the rest anyway.
   * @default 'stop'
   */
  readonly onFailure?: 'stop' | 'rollback' | 'continue';
  /** A label, such as `'zone'`. Hosts are changed one value of this label at a time. */
  readonly by?: string;
  /**
   * Waits for `controller runs promote` after the canaries.
   * @default false
   */
  readonly manualGate?: boolean;
  /**
   * Services, ports and containers that may stop during a change. Anything else that stops unannounced fails the host.
   * @example ['cron.service', 'tcp/8080', 'container/build-*']
   */
  readonly mayStop?: readonly string[];
  /**
   * Checks that the soak skips. `units` and `listeners` also apply to the check for side effects. `connection` keeps
   * firewall rules that cut the agent off.
   */
  readonly skipChecks?: readonly SoakCheck[];
  /**
   * A query that each changed host sends during its soak. The host is unhealthy if it returns any series. `$host` and
   * `$address` are replaced with the host's name and address.
   */
  readonly prometheus?: { readonly url: string; readonly query: string };
  /** If set, changes start only during one of these windows. */
  readonly windows?: readonly WindowInput[];
  /** No change starts during a freeze. Those of the site, the role and the use all apply. */
  readonly freezes?: readonly FreezeInput[];
}

/**
 * Validates the `rollout` of a site, role or use, and returns the field for its document.
 * @throws RoleError `bad_site`
 */
export function rolloutOf(input: RolloutInput | undefined, at: Source): { readonly rollout?: RolloutSettings } {
  if (input === undefined) return {};
  const invalid = (path: readonly PropertyKey[], message: string): RoleError =>
    new RoleError('bad_site', `invalid ${['rollout', ...path].join('.')}: ${message}`, { at });
  if (typeof input !== 'object' || input === null || Array.isArray(input)) throw invalid([], 'expected an object');
  if ('soakMs' in input) throw invalid([], 'Unrecognized key: "soakMs"');
  const { batch, soak, ...others } = input;
  // Elsewhere a plain number means milliseconds, but `soak: 60` is far more likely to be meant as seconds.
  if (typeof soak === 'number' && soak > 0 && soak < 1_000) throw invalid(['soak'], `add a unit, such as '${soak}s'`);
  const parsed = RolloutSettings.safeParse({
    ...Object.fromEntries(Object.entries(others).filter(([, value]) => value !== undefined)),
    ...(batch === undefined ? {} : { batch: [batch].flat() }),
    ...(soak === undefined ? {} : { soakMs: typeof soak === 'string' ? (parseDuration(soak) ?? soak) : soak }),
  });
  if (parsed.success) return { rollout: parsed.data };
  const { path = [], message = '' } = parsed.error.issues[0] ?? {};
  if (path[0] === 'soakMs') throw invalid(['soak'], message);
  throw invalid(path[0] === 'batch' && !Array.isArray(batch) ? ['batch'] : path, message);
}
