import type { HostName, RunEventOf } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { noted } from '../notes.ts';

interface Use {
  readonly use: string;
  readonly role: { readonly limitWarning?: string | undefined };
  readonly hosts: readonly HostName[];
  readonly jobs?: readonly { readonly job: string; readonly on: HostName | null }[];
}

/** Returns the `limitWarning` and the skipped jobs of each use for which `limited` has some hosts, but not all. */
export function excludedHostNotes(
  uses: readonly Use[],
  limited: ReadonlySet<HostName> | undefined,
): readonly RunEventOf<'noted'>[] {
  return uses.flatMap(({ use, role: { limitWarning }, hosts, jobs = [] }) => {
    const excluded = hosts.filter((host) => limited?.has(host) === false);
    if (excluded.length === 0 || excluded.length === hosts.length) return [];
    const skipped = jobs
      .filter(({ on }) => on !== null && excluded.includes(on))
      .map(({ job, on }) =>
        diagnostic('job_skipped', `the job ${job} is skipped, because it runs on ${on}, which this run excludes`),
      );
    return [limitWarning ?? [], skipped].flat().map((note) => noted(use, note));
  });
}
