import type { Action, Change } from './change.ts';
import { effectsOf } from './change-effects.ts';
import { machineryOf } from './machinery.ts';
import { transactionsOf } from './package-transaction.ts';

/** Several changes that take one line in a plan. */
export interface Fold {
  readonly action: Action;
  readonly title: string;
  readonly changes: readonly Change[];
}

const FILES = 'files';
const DROPPED_COMMANDS = 'dropped commands';
/** New resources of these kinds are counted. */
const FILE_KINDS: ReadonlySet<string> = new Set(['file', 'directory', 'link', 'unit', 'certificate']);
/** New resources of these kinds are listed by name. */
const NAMED_KINDS: ReadonlySet<string> = new Set(['package', 'artifact', 'service', 'timer', 'sysctl']);

/** A new drop-in overrides the host's existing settings, for example to turn on automatic reboots. */
const HOST_SETTING = /^\/etc\/(?!systemd\/system\/).*\.d\//;

/**
 * Whether an update only replaces Rolecall's own code. A file with an extension holds settings or secrets, and the
 * programs for backups embed their retention.
 */
const isCodeUpdate = ({ kind, key }: Change): boolean =>
  kind === 'artifact' ||
  (kind === 'file' && machineryOf({ kind, key }) !== 'backups' && !key.slice(key.lastIndexOf('/')).includes('.'));

/** Whether a change could hurt, or needs the reader's attention for another reason. */
const standsOut = (change: Change): boolean =>
  !['create', 'update', 'run'].includes(change.action) ||
  change.reason !== undefined ||
  change.unknown === true ||
  effectsOf(change).some(({ does }) => does !== 'start') ||
  transactionsOf(change).some(({ unknown }) => unknown !== undefined);

/**
 * Returns the name of the fold that a change belongs to, or undefined if it needs its own line. `isInstalled` says that
 * its role comes from a package, so the site's author did not write the resource.
 */
export function foldOf(change: Change, isInstalled: boolean): string | undefined {
  const { kind, key, action } = change;
  const machinery = machineryOf(change);
  // Dropping a command does nothing on the host.
  if (kind === 'command' && action === 'keep' && (isInstalled || machinery !== undefined)) return DROPPED_COMMANDS;
  if (standsOut(change)) return undefined;
  if (machinery !== undefined) return action !== 'update' || isCodeUpdate(change) ? machinery : undefined;
  // `create` means that nothing is there yet, so nothing is overwritten.
  if (!isInstalled || action !== 'create' || HOST_SETTING.test(key)) return undefined;
  if (FILE_KINDS.has(kind)) return FILES;
  return NAMED_KINDS.has(kind) ? kind : undefined;
}

function titleOf(fold: string, changes: readonly Change[]): string {
  if (fold === FILES) return `${changes.length} new files and directories`;
  if (fold === DROPPED_COMMANDS) return `${changes.length} commands that are no longer declared`;
  if (!NAMED_KINDS.has(fold)) return fold;
  const keys = changes.map(({ key }) => key);
  const hasDependencies = changes
    .flatMap(transactionsOf)
    .some(({ steps }) => steps.some(({ name }) => !keys.includes(name)));
  return `${fold} ${keys.join(', ')}${hasDependencies ? ', with dependencies' : ''}`;
}

/** Whether a fold of one change would be no shorter than that change. */
const isPointless = (fold: string, { length }: readonly Change[]): boolean =>
  length === 1 && (fold === FILES || fold === DROPPED_COMMANDS || (NAMED_KINDS.has(fold) && fold !== 'package'));

const actionOf = (changes: readonly Change[]): Action =>
  (['keep', 'update', 'create'] as const).find((action) => changes.some((it) => it.action === action)) ?? 'update';

/** Replaces an instance's routine changes with folds. Each takes the place of its first change. */
export function foldChanges(changes: readonly Change[], isInstalled: boolean): readonly (Change | Fold)[] {
  const groups = Map.groupBy(changes, (change) => foldOf(change, isInstalled) ?? change);
  return [...groups].flatMap(([fold, group]): readonly (Change | Fold)[] => {
    if (typeof fold !== 'string' || isPointless(fold, group)) return group;
    return [{ action: actionOf(group), title: titleOf(fold, group), changes: group }];
  });
}

export const isFold = (row: Change | Fold): row is Fold => 'changes' in row;
