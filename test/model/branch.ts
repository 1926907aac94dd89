import type { GitOrigin } from '@rolecall/protocol';
import type { Releases } from './releases.ts';
import type { Release } from './steps.ts';

/** Replaces the controller's git mirror. A commit's id is its position in the branch, counted from 1. */
export class Branch {
  readonly commits: Release[] = [1];
  readonly #releases: Releases;

  constructor(releases: Releases) {
    this.#releases = releases;
  }

  async fetch(): Promise<GitOrigin> {
    const commit = `${this.commits.length}`.padStart(40, '0');
    return { repository: null, commit, tree: commit, author: 'Ann', dirty: false };
  }

  async build(commit: string): Promise<Uint8Array> {
    return this.#releases.bundles[this.commits[Number(commit) - 1] as Release];
  }

  async verify(): Promise<void> {
    throw new Error('The commits are not signed');
  }
}
