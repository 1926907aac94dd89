/** `a` is always online, and `c` is the automatic host that may join. */
export type Host = 'a' | 'b' | 'c';

export const RELEASES = [1, 2, 3] as const;
export type Release = (typeof RELEASES)[number];

/** The key of a release's migration. */
export const schemaOf = (release: Release): number => (release < 3 ? 1 : 2);

/** A disruption when a run is about to change `host`. The other hosts finish their work. */
export interface Trouble {
  readonly is: 'fail' | 'cancel' | 'restart';
  readonly host: Host;
}

export type Step = { readonly trouble?: Trouble | undefined } & (
  | { readonly is: 'apply'; readonly release: Release; readonly limit?: Host }
  | { readonly is: 'rollback'; readonly version: number; readonly limit?: Host }
  | { readonly is: 'runbook'; readonly isScheduled?: boolean }
  | { readonly is: 'commit' | 'revert'; readonly release: Release }
  | { readonly is: 'follow'; readonly needsApproval: boolean }
  | { readonly is: 'edit'; readonly host: Host }
  | { readonly is: 'unfollow' | 'sync' | 'approve' | 'refuse' | 'freeze' | 'thaw' }
  | { readonly is: 'undo' | 'schedule' | 'repair' | 'rotate' }
  | { readonly is: 'disconnect' | 'reconnect' | 'join' | 'prune' | 'restart' }
);
