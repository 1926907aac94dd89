import type { Change, Declared, HostName, UseName, Warning } from '@rolecall/protocol';

/** A service that restarts or reloads when its own use changes a file. */
export interface Watcher {
  readonly use: UseName;
  readonly service: string;
}

/** The watchers of each file whose parts may belong to several uses, by `HOST file:PATH`. */
export type SharedFiles = ReadonlyMap<string, readonly Watcher[]>;

export const watchersOf = (path: string, use: UseName, resources: readonly Declared[]): readonly Watcher[] =>
  resources
    .filter(
      ({ kind, params }) => kind === 'service' && [params.restartOn, params.reloadOn].flat().includes(`file:${path}`),
    )
    .map(({ key }) => ({ use, service: key }));

/** Warns if a use changes its part of a file, and only another use would have the service read it. */
export function sharedFileWarnings(
  files: SharedFiles | undefined,
  { use, host }: { readonly use: UseName; readonly host: HostName },
  changes: readonly Change[],
): readonly Warning[] {
  return changes.flatMap(({ kind, key, action }) => {
    const watchers = action === 'update' ? (files?.get(`${host} ${kind}:${key}`) ?? []) : [];
    return watchers
      .filter(({ service }) => !watchers.some((own) => own.use === use && own.service === service))
      .map((other) => ({
        kind,
        key,
        sentence: `this change does not restart or reload ${other.service}, which belongs to ${other.use}. Do that after the apply`,
      }));
  });
}
