import type { BatchSize, RolloutOptions, SoakCheck } from '@rolecall/protocol';
import { parseDuration } from '@rolecall/protocol/duration';
import { BATCH_PERCENT, FAILURE_ACTIONS, MAX_SOAK_MS, SKIPPABLE_CHECKS } from '@rolecall/protocol/rollout-choices';
import { type Command, InvalidArgumentError, Option } from 'commander';

/** The parsed rollout options of a command. */
export interface RolloutFlags extends Omit<RolloutOptions, 'soakMs'> {
  /** In milliseconds. */
  readonly soak?: number;
  readonly overrideWindow?: string;
}

export const ROLLOUT_FLAGS = [
  'canary',
  'batch',
  'soak',
  'maxFailed',
  'onFailure',
  'by',
  'manualGate',
  'skipChecks',
  'overrideWindow',
] as const;

export const MAX_HOSTS = 10_000;

export const hostCount =
  (min: number) =>
  (text: string): number => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= MAX_HOSTS) return Number(text);
    throw new InvalidArgumentError(`Expected a whole number from ${min} to ${MAX_HOSTS}.`);
  };

const parseBatch = (text: string): BatchSize[] =>
  text.split(',').map((part) => {
    const size = part.trim();
    if (BATCH_PERCENT.test(size)) return size;
    if (/^[1-9]\d{0,5}$/.test(size)) return Number(size);
    throw new InvalidArgumentError('Expected a number of hosts or a percentage, or a list such as 1,5,25%.');
  });

function parseSoak(text: string): number {
  const ms = text === '0' ? 0 : parseDuration(text);
  if (ms !== undefined && ms <= MAX_SOAK_MS) return ms;
  throw new InvalidArgumentError('Expected a duration of at most 1d, such as 30s or 5m.');
}

function parseChecks(text: string, previous: readonly SoakCheck[] = []): SoakCheck[] {
  const named = text.split(',').map((name) => SKIPPABLE_CHECKS.find((known) => known === name));
  if (named.includes(undefined)) throw new InvalidArgumentError(`Expected some of: ${SKIPPABLE_CHECKS.join(', ')}.`);
  return [...new Set([...previous, ...named.filter((name) => name !== undefined)])];
}

function parseReason(text: string): string {
  if (text.trim() !== '' && text.length <= 200) return text;
  throw new InvalidArgumentError('Expected a reason of at most 200 characters.');
}

/** Adds the options that `apply`, `plan`, `patch` and `run` share. */
export const batchOptions = (command: Command): Command =>
  command
    .option(
      '--canary <count>',
      'change this many hosts first, from each group of hosts that change alike',
      hostCount(0),
    )
    .option(
      '--batch <sizes>',
      'hosts per batch: 10 or 25%, or a list such as 1,5,25% whose last size repeats',
      parseBatch,
    )
    .option('--by <label>', 'go through the hosts one value of this label at a time, for example zone')
    .option('--soak <duration>', 'watch each changed host for this long before continuing', parseSoak)
    .option('--skip-checks <checks>', `skip these checks of changed hosts: ${SKIPPABLE_CHECKS.join(', ')}`, parseChecks)
    .option('--max-failed <count>', 'start no more hosts after this many failures (default: 1)', hostCount(1))
    .addOption(
      new Option('--on-failure <action>', 'what to do at that limit (default: stop)').choices(FAILURE_ACTIONS),
    );

export const overrideWindowOption = (command: Command): Command =>
  command.option(
    '--override-window <reason>',
    'ignore maintenance windows and freezes; recorded in the audit log',
    parseReason,
  );

/** Adds the options for commands that start a run. */
export const rolloutOptions = (command: Command): Command =>
  overrideWindowOption(batchOptions(command))
    .option('--manual-gate', 'after the canaries, wait for "controller runs promote"')
    .option('--no-manual-gate', "skip the site's manual gate");

/** Returns the request fields for the rollout options that were given. */
export function rolloutOf(flags: RolloutFlags): {
  readonly rollout?: RolloutOptions;
  readonly overrideWindow?: string;
} {
  const { canary, batch, soak, maxFailed, onFailure, by, manualGate, skipChecks, overrideWindow } = flags;
  const all = { canary, batch, soakMs: soak, maxFailed, onFailure, by, manualGate, skipChecks };
  const given = Object.entries(all).filter(([, value]) => value !== undefined);
  return {
    ...(given.length > 0 && { rollout: Object.fromEntries(given) }),
    ...(overrideWindow !== undefined && { overrideWindow }),
  };
}
