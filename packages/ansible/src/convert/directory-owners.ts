import { posix } from 'node:path';
import { isOn } from './host-task-reasons.ts';
import type { Claim } from './subjects.ts';
import type { TaskNode } from './task-graph.ts';

/** A file that root writes into a directory of another user. The agent does not let root own such a file. */
export interface ForeignFile {
  readonly claim: Claim;
  /** True if the file cannot belong to that user instead, because the task names root or hides the content. */
  readonly needsRoot: boolean;
  readonly directoryOwner: string;
}

const isRoot = (name: string | undefined): boolean => name === undefined || /^(root|0)$/.test(name);

/** An unknown mode counts as private. */
function isPrivate(mode: unknown): boolean {
  if (mode === undefined) return false;
  return typeof mode === 'number' ? (mode & 0o4) === 0 : !/^0?[0-7]{2,3}[4-7]$|[oa][ugo]*=r/.test(String(mode));
}

/** Returns the files that root writes into directories which earlier tasks give to another user. */
export function foreignFiles(claims: readonly Claim[]): readonly ForeignFile[] {
  const owners = new Map<string, string>();
  return claims.flatMap((claim) => {
    const { subject, state, node, attributes: { owner, group, mode } = {} } = claim;
    if (state === 'directory' && owner !== undefined) owners.set(subject, owner);
    const directoryOwner = owners.get(posix.dirname(subject));
    if (state !== 'content' || directoryOwner === undefined || isRoot(directoryOwner)) return [];
    if (!isRoot(owner) || !isRoot(group) || (owner === undefined && isOn(node, 'become_user'))) return [];
    return [{ claim, directoryOwner, needsRoot: (owner ?? group) !== undefined || isPrivate(mode) }];
  });
}

/** Returns true if a mode has the setgid bit, or lets the group or others write. */
function isShared(mode: unknown): boolean {
  const bits = typeof mode === 'number' ? mode : Number.parseInt(String(mode), 8);
  return (bits & 0o2022) !== 0 || /[goa]u?[+=][rxX]*[ws]/.test(String(mode));
}

/** Returns the tasks that write below a directory that the playbook shares. A plan may not see that directory yet. */
export function inSharedDirectories(claims: readonly Claim[]): readonly TaskNode[] {
  const shared = claims.filter(({ attributes }) => isShared(attributes?.mode)).map(({ subject }) => `${subject}/`);
  return claims.filter(({ subject }) => shared.some((prefix) => subject.startsWith(prefix))).map(({ node }) => node);
}
