import { execFileSync } from 'node:child_process';
import type { CatalogResource } from '@rolecall/protocol';
import type { Discovered } from '@rolecall/protocol/discovery';
import { messageOf } from '../error.ts';
import { readTextIfAny } from '../facts/source.ts';
import { PLAIN_ENVIRONMENT } from '../host/commands/environment.ts';

export const ROOT = { root: '/' };
const MAX_FINDINGS = 5_000;
const MAX_GAPS = 100;

export const textAt = (path: string): string => readTextIfAny(ROOT, path) ?? '';
export const linesOf = (text: string): string[] => text.split('\n').filter(Boolean);

/** The state of one discovery. It runs in its own process, so it may block. */
export class Scan {
  readonly findings: Discovered[] = [];
  readonly gaps: string[] = [];
  readonly declared: CatalogResource[] = [];
  readonly #deadline: number;

  constructor(timeoutMs: number) {
    this.#deadline = performance.now() + timeoutMs;
  }

  find(kind: string, key: string): CatalogResource | undefined {
    return this.declared.find((resource) => resource.kind === kind && resource.key === key);
  }

  /** Runs one step. An error or an exceeded limit becomes a gap. */
  attempt(subject: string, step: () => void): void {
    try {
      if (performance.now() > this.#deadline) throw new Error('the deadline has passed');
      if (this.findings.length >= MAX_FINDINGS) throw new Error(`there are more than ${MAX_FINDINGS} findings`);
      step();
    } catch (error) {
      if (this.gaps.length < MAX_GAPS) this.gaps.push(`${subject}: ${messageOf(error)}`);
      else this.gaps[MAX_GAPS] = 'further errors were omitted';
    }
  }

  /** Returns the known entries of a list of facts, and records the others as gaps. */
  known<T extends object>(
    subject: string,
    list: readonly T[] | { readonly unknown: string },
  ): Exclude<T, { unknown: string }>[] {
    return ('unknown' in list ? [list] : list).filter((entry): entry is Exclude<T, { unknown: string }> => {
      if ('unknown' in entry) this.gaps.push(`${subject}: ${entry.unknown}`);
      return !('unknown' in entry);
    });
  }

  /** Returns the lines that a program prints. Throws if it fails. */
  run(program: string, ...args: readonly string[]): string[] {
    const timeout = Math.max(1, Math.round(this.#deadline - performance.now()));
    return linesOf(
      execFileSync(program, args, {
        env: PLAIN_ENVIRONMENT,
        encoding: 'utf8',
        stdio: 'pipe',
        timeout,
        maxBuffer: 2 ** 27,
      }),
    );
  }
}
