import { command, type Declared, file, shellScript } from '@rolecall/roles';
import type { Params } from './params.ts';
import { ACCOUNT, STARTED_ROOT } from './paths.ts';

export const ROOT_KEYS_PROGRAM: string = shellScript(new URL('./root-keys.sh', import.meta.url));

const task = (...args: readonly string[]) => ['sh', '-c', ROOT_KEYS_PROGRAM, 'root-keys', ...args];

/** Runs while a host is staged, so that mc still has the old root account and no member has changed. */
export const protectRootKeys = ({ root }: Params, drives: readonly string[], isMember: boolean): Declared =>
  command("check that the root account's access keys keep working", {
    argv: isMember ? task('rename') : task('adopt', ...drives),
    environment: { ROOT_USER: `${root.user}` },
    changesNothing: true,
    onInterrupted: 'rerun',
  });

/**
 * A rollback stages nothing, but it validates a block that it restores. Declare this after all other files, so that it
 * is restored first.
 */
export const recordStartedRoot = ({ root }: Params): Declared =>
  file(STARTED_ROOT, {
    blocks: { root: `name=${root.user}\n` },
    validate: task('restore', '{}'),
    owner: 'root',
    group: ACCOUNT,
    mode: 0o640,
  });
