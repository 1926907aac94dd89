import type { Facts } from '@rolecall/protocol';
import { REVISION_OF_APPARMOR, REVISION_OF_DISK_IDS } from '@rolecall/protocol/limits';
import { withoutDiskIds } from './disks.ts';

/** Omits the facts that a controller with this protocol revision would reject. */
export function factsForRevision(all: Facts, revision: number): Facts {
  const facts = revision < REVISION_OF_DISK_IDS ? withoutDiskIds(all) : all;
  if (revision >= REVISION_OF_APPARMOR || 'unknown' in facts.os) return facts;
  const { apparmor: _, ...os } = facts.os;
  return { ...facts, os };
}
