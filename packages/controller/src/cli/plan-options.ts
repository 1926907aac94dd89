import type { PreflightCheck, Tag, UseName } from '@rolecall/protocol';
import { PREFLIGHT_CHECKS } from '@rolecall/protocol/preflight-checks';
import { type Command, InvalidArgumentError, Option } from 'commander';

/** Options of every command that plans: which hosts, and how it is printed. */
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

/** Options of every command that carries a plan out. */
export interface ApplyOptions extends PlanOptions {
  readonly yes?: boolean;
  readonly check?: boolean;
}

/** `-vvv`, as people type it for Ansible, is the same. */
export const verboseOption = (): Option =>
  new Option('-v, --verbose', 'show all of each change, the commands that were run, and how long they took');

export const planOptions = (command: Command): Command =>
  command
    .option('-D, --diff', 'show changed lines')
    .addOption(verboseOption())
    .option('--json', 'print one JSON document')
    .option('--jsonl', 'print each event as a line of JSON')
    .option('--detailed-exitcode', 'add 2 to the exit status if something differs');

export const limitOption = (command: Command): Command =>
  command.option(
    '-l, --limit <expression>',
    'only these hosts: web-1,db-* or all:!db-1 or tier=app, or an expression such as "mem.total > 8GiB"',
  );

export const applyOptions = (command: Command): Command =>
  planOptions(command.option('-y, --yes', 'do not ask').option('-C, --check', 'only plan, and write nothing'));

/** Checks by name; the mode of a site is no matter of taste. */
function checksFrom(text: string, before: readonly PreflightCheck[] = []): readonly PreflightCheck[] {
  const possible = PREFLIGHT_CHECKS.filter((name) => name !== 'mode');
  const named = text.split(',').map((name) => possible.find((known) => known === name));
  if (named.includes(undefined)) throw new InvalidArgumentError(`possible are ${possible.join(', ')}`);
  return [...before, ...named.filter((name) => name !== undefined)];
}

export const skipOption = (command: Command): Command =>
  command.option(
    '--skip-preflight <checks>',
    'ignore these preflight checks, separated by commas; recorded in the audit chain',
    checksFrom,
  );

export const downtimeOption = (command: Command): Command =>
  command.option('--allow-downtime', 'stop members of a cluster even if others are down; recorded in the audit chain');

/** Returns the request fields for the options that override a safety check. */
export const overridesOf = ({
  skipPreflight,
  allowDowntime,
}: PlanOptions): { readonly skips?: PreflightCheck[]; readonly allowDowntime?: boolean } => ({
  ...(skipPreflight === undefined ? {} : { skips: [...skipPreflight] }),
  ...(allowDowntime === true ? { allowDowntime } : {}),
});

const listed = (text: string, before: readonly Tag[] = []): readonly Tag[] => [
  ...before,
  ...(text.split(',') as Tag[]),
];

export const tagOptions = (command: Command): Command =>
  command
    .option('-t, --tags <names>', 'only uses with these names, roles or tags, separated by commas', listed)
    .option('--skip-tags <names>', 'all uses but those with these names, roles or tags', listed);

export const restartOption = (command: Command): Command =>
  command.option(
    '--restart <uses>',
    'do the postponed restarts (`restart: later`) of these uses, separated by commas, one member after another',
    (text: string, before: readonly UseName[] = []) => [...before, ...(text.split(',') as UseName[])],
  );
