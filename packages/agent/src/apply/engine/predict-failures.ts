import type { Warning } from '@rolecall/protocol';
import { warningAbout } from '@rolecall/protocol/diagnostic';
import type { DeclaredFolder } from '@rolecall/resources';
import { predictedFailure } from '@rolecall/resources/predicted-failure';
import { messageOf } from '../../error.ts';
import { redact } from '../../fault.ts';
import type { BoundResource, KnownState } from './bound.ts';

/** The directories that the catalog declares, by path. */
export type DeclaredDirectories = ReadonlyMap<string, DeclaredFolder>;

/**
 * Warns if writing a resource would fail, as far as a plan can tell. It is only a warning because other roles may fix
 * the cause first.
 */
export async function predictWriteFailures(
  { provider, params, host, resource, instead, hide }: BoundResource,
  found: KnownState,
  folders: DeclaredDirectories,
): Promise<readonly Warning[]> {
  if (provider.foresee === undefined || instead !== undefined) return [];
  try {
    await provider.foresee(host, { params, found }, folders);
    return [];
  } catch (error) {
    return [warningAbout(resource, predictedFailure(redact(messageOf(error), hide)))];
  }
}
