import { command, type Declared, programText } from '@rolecall/roles';
import type { Params } from './params.ts';

export const ROOT_KEYS_PROGRAM: string = programText(new URL('./root-keys.sh', import.meta.url));

/** Runs while a host is staged, so that mc still has the old root account and no member has changed. */
export const protectRootKeys = ({ root }: Params, drives: readonly string[]): Declared =>
  command("check that the root account's access keys keep working", {
    argv: ['sh', '-c', ROOT_KEYS_PROGRAM, 'root-keys', ...drives],
    environment: { ROOT_USER: `${root.user}` },
    changesNothing: true,
    onInterrupted: 'rerun',
  });
