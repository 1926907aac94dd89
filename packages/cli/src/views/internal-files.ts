import { join, resolve } from 'node:path';
import type { Change } from '@rolecall/protocol';
import type { BlockStyle, ChangeText } from './change-blocks.ts';
import { changeText } from './change-text.ts';
import { paintAction } from './style.ts';

/** Fewer files than this are as quick to read as their summary. */
const MIN_COLLAPSED = 3;

const INSTALLED = /(^|\/)node_modules\/@rolecall\/|\/[0-9a-f]{64}\/library\/[^/]+\.mjs$/;
/** The directories of the bundled roles and the SDK, if the program runs from its repository. */
const CHECKED_OUT = ['roles/', 'packages/roles/'].map((path) => join(import.meta.dirname, '../../../..', path));

const isBundled = (file: string): boolean =>
  INSTALLED.test(file) || CHECKED_OUT.some((directory) => resolve(file).startsWith(directory));

/** A new drop-in overrides the host's existing settings, for example to turn on automatic reboots. */
const HOST_SETTING = /^\/etc\/(?!systemd\/system\/).*\.d\//;

/** `create` means that nothing is at the path, so nothing is overwritten. */
const isNewInternalFile = ({ action, kind, key, reason, unknown, source }: Change): boolean =>
  action === 'create' &&
  ['file', 'directory'].includes(kind) &&
  !HOST_SETTING.test(key) &&
  reason === undefined &&
  !unknown &&
  isBundled(source.file);

/** Formats an instance's planned changes. On a terminal, one line stands for the files that a bundled role creates. */
export function plannedChangeTexts(changes: readonly Change[], options: BlockStyle): readonly ChangeText[] {
  const { style, diff } = options;
  const internal = new Set(style.isTerminal && !diff ? changes.filter(isNewInternalFile) : []);
  if (internal.size < MIN_COLLAPSED) return changes.map((change) => changeText(change, options));
  const head = `${paintAction(style, 'create')} ${internal.size} new files and directories  ${style.dim('(use --diff to show)')}`;
  const [first] = internal;
  return changes.flatMap((change): readonly ChangeText[] => {
    if (change === first) return [{ head, details: [] }];
    return internal.has(change) ? [] : [changeText(change, options)];
  });
}
