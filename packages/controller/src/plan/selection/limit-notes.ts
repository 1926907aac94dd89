import type { HostName, RunEventOf } from '@rolecall/protocol';

interface Use {
  readonly use: string;
  readonly role: { readonly limitWarning?: string | undefined };
  readonly hosts: readonly HostName[];
}

/** Returns the `limitWarning` of each use for which `limited` has some hosts, but not all. */
export function limitNotes(
  uses: readonly Use[],
  limited: ReadonlySet<HostName> | undefined,
): readonly RunEventOf<'noted'>[] {
  return uses.flatMap(({ use, role: { limitWarning }, hosts }) => {
    const excluded = hosts.filter((host) => limited?.has(host) === false);
    if (limitWarning === undefined || excluded.length === 0 || excluded.length === hosts.length) return [];
    return [{ event: 'noted', about: use, note: limitWarning }];
  });
}
