import type { Completed, Guard, GuardResult } from '@rolecall/resources';
import type { Accounts } from '../accounts.ts';
import { queryAs } from '../query-as.ts';
import { NOT_STARTED, readOnlyPrefix, tracingPrefix, WRITE_REFUSED } from './sandbox.ts';

/** Moves the caches of common tools to the private /tmp. A guard's own environment overrides these. */
const CACHES: Readonly<Record<string, string>> = {
  KUBECACHEDIR: '/tmp/.rolecall-cache/kube',
  npm_config_cache: '/tmp/.rolecall-cache/npm',
  PYTHONDONTWRITEBYTECODE: '1',
  GIT_OPTIONAL_LOCKS: '0',
};

const MAX_REASON = 200;

const lineWith = ({ stderr }: Completed, text: string): string | undefined =>
  stderr.split('\n').findLast((line) => line.includes(text));

/**
 * Runs a guard on a read-only file system, and reports whether that obstructed it. Guards often discard their error
 * messages, so a result that leads to a change is checked in a second, traced run. Only the first run's result counts,
 * because tracing slows a program down.
 */
export async function runReadOnly(accounts: Accounts, { argv, as, actsOnSuccess }: Guard): Promise<GuardResult> {
  const runAs = { ...as, environment: { ...CACHES, ...as?.environment } };
  const completed = await queryAs(accounts, argv, runAs, readOnlyPrefix());
  const obstructed = (reason: string): GuardResult => ({ ...completed, obstacle: reason.slice(0, MAX_REASON) });
  const message =
    lineWith(completed, NOT_STARTED)?.replace(NOT_STARTED, '') ?? lineWith(completed, 'Read-only file system');
  if (message !== undefined) return obstructed(message);
  if (completed.timedOut || (completed.exitCode === 0 && actsOnSuccess !== true)) return completed;
  const traced = await queryAs(accounts, argv, runAs, tracingPrefix());
  const path = lineWith(traced, WRITE_REFUSED)?.replace(WRITE_REFUSED, '');
  if (path !== undefined) return obstructed(`it tried to write to ${path || 'a file'}`);
  const wasCutShort = traced.timedOut || traced.signal !== null;
  const untraced = wasCutShort
    ? 'the traced run did not finish'
    : lineWith(traced, NOT_STARTED)?.replace(NOT_STARTED, '');
  return untraced === undefined ? completed : { ...completed, untraced };
}
