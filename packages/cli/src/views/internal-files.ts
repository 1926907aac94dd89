import { join, resolve } from 'node:path';
import type { Change } from '@rolecall/protocol';
import type { BlockStyle, ChangeText } from './change-blocks.ts';
import { changeText } from './change-text.ts';
import { paintAction } from './style.ts';

/** Fewer files than this are as quick to read as their summary. */
const MIN_COLLAPSED = 3;

/** The directories of the bundled roles and the SDK, if the program runs from its repository. */
const CHECKED_OUT = ['roles/', 'packages/roles/'].map((path) => join(import.meta.dirname, '../../../..', path));

const isCheckedOut = ({ source }: Change): boolean =>
  CHECKED_OUT.some((directory) => resolve(source.file).startsWith(directory));

const isFile = ({ kind }: Change): boolean => kind === 'file' || kind === 'directory';
const locationOf = ({ source }: Change): string => `${source.file}:${source.line}:${source.column}`;

/** A new drop-in overrides the host's existing settings, for example to turn on automatic reboots. */
const HOST_SETTING = /^\/etc\/(?!systemd\/system\/).*\.d\//;

/** `create` means that nothing is at the path, so nothing is overwritten. */
const isPlainCreation = ({ action, key, reason, unknown }: Change): boolean =>
  action === 'create' && !HOST_SETTING.test(key) && reason === undefined && !unknown;

/**
 * The controller attributes all resources of an installed role to the line that uses it. Its files therefore share
 * their location with other kinds, unlike the author's own calls to `file()`.
 */
function newInternalFiles(changes: readonly Change[]): readonly Change[] {
  // A removed resource has its location in an earlier version of the site.
  const uses = new Set(changes.filter((change) => !isFile(change) && change.action === 'create').map(locationOf));
  return changes.filter(
    (change) => isFile(change) && isPlainCreation(change) && (uses.has(locationOf(change)) || isCheckedOut(change)),
  );
}

/** Formats an instance's planned changes. On a terminal, one line stands for the files that a bundled role creates. */
export function plannedChangeTexts(changes: readonly Change[], options: BlockStyle): readonly ChangeText[] {
  const { style, diff } = options;
  const internal = new Set(style.isTerminal && !diff ? newInternalFiles(changes) : []);
  if (internal.size < MIN_COLLAPSED) return changes.map((change) => changeText(change, options));
  const head = `${paintAction(style, 'create')} ${internal.size} new files and directories  ${style.dim('(use --diff to show)')}`;
  const [first] = internal;
  return changes.flatMap((change): readonly ChangeText[] => {
    if (change === first) return [{ head, details: [] }];
    return internal.has(change) ? [] : [changeText(change, options)];
  });
}
