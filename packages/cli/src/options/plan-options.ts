import type { PreflightCheck, Tag, UseName } from '@rolecall/protocol';
import { PREFLIGHT_CHECKS } from '@rolecall/protocol/preflight-checks';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { failOnWarningOption } from './fail-on-warning.ts';

/** Options shared by all commands that plan. */
export interface PlanOptions {
  readonly limit?: string;
  readonly skipPreflight?: readonly PreflightCheck[];
  readonly allowDowntime?: boolean;
  readonly restart?: readonly UseName[];
  readonly tags?: readonly Tag[];
  readonly skipTags?: readonly Tag[];
  readonly diff?: boolean;
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly jsonl?: boolean;
  readonly detailedExitcode?: boolean;
}

/** Options shared by all commands that apply a plan. */
export interface ApplyOptions extends PlanOptions {
  readonly yes?: boolean;
  readonly check?: boolean;
}

/** Ansible-style `-vvv` is accepted and means the same as `-v`. */
export const verboseOption = (): Option =>
  new Option(
    '-v, --verbose',
    'show each change in full, every wait and probe, and the commands run with their durations',
  );

export const planOptions = (command: Command): Command =>
  command
    .option('-D, --diff', 'show changed lines, notes and accepted warnings')
    .addOption(verboseOption())
    .option('--json', 'output as JSON')
    .option('--jsonl', 'print each event as a line of JSON')
    .option('--detailed-exitcode', 'add 2 to the exit status if there are changes')
    .addOption(failOnWarningOption());

export const limitOption = (command: Command): Command =>
  command.option(
    '-l, --limit <expression>',
    'limit to these hosts: web-1,db-* or all:!db-1 or tier=app, or an expression such as "mem.total > 8GiB"',
  );

export const applyOptions = (command: Command): Command =>
  planOptions(
    command
      .option('-y, --yes', 'skip the confirmation prompt')
      .option('-C, --check', 'show the plan without applying it'),
  );

/** Parses a comma-separated list of preflight checks. The `mode` check cannot be skipped. */
function parseChecks(text: string, previous: readonly PreflightCheck[] = []): readonly PreflightCheck[] {
  const skippable = PREFLIGHT_CHECKS.filter((name) => name !== 'mode');
  const named = text.split(',').map((name) => skippable.find((known) => known === name));
  if (named.includes(undefined)) throw new InvalidArgumentError(`expected one of: ${skippable.join(', ')}`);
  return [...previous, ...named.filter((name) => name !== undefined)];
}

export const skipOption = (command: Command): Command =>
  command.option(
    '--skip-preflight <checks>',
    'skip these preflight checks, separated by commas; recorded in the audit log',
    parseChecks,
  );

export const downtimeOption = (command: Command): Command =>
  command.option('--allow-downtime', 'stop cluster members even if others are down; recorded in the audit log');

/** Returns the request fields for the options that override a safety check. */
export const overridesOf = ({
  skipPreflight,
  allowDowntime,
}: PlanOptions): { readonly skips?: PreflightCheck[]; readonly allowDowntime?: boolean } => ({
  ...(skipPreflight === undefined ? {} : { skips: [...skipPreflight] }),
  ...(allowDowntime === true ? { allowDowntime } : {}),
});

const collectTags = (text: string, previous: readonly Tag[] = []): readonly Tag[] => [
  ...previous,
  ...(text.split(',') as Tag[]),
];

export const tagOptions = (command: Command): Command =>
  command
    .option(
      '-t, --tags <names>',
      'only role uses that match these names, roles or tags, separated by commas',
      collectTags,
    )
    .option('--skip-tags <names>', 'skip role uses that match these names, roles or tags', collectTags);

export const restartOption = (command: Command): Command =>
  command.option(
    '--restart <uses>',
    'run the postponed restarts (`restart: later`) for these comma-separated role uses, one member at a time',
    (text: string, previous: readonly UseName[] = []) => [...previous, ...(text.split(',') as UseName[])],
  );
