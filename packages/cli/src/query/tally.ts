import type { HostName, LiveAnswer } from '@rolecall/protocol';
import { exitCode } from '../exit.ts';
import { printable } from '../views/printable.ts';
import { namedHosts } from './named-hosts.ts';

/** Maximum number of distinct reasons to print. Every host could have a different one. */
const MAX_REASONS = 20;

/** Counts the responses to a live query by type, and collects the reasons for missing results. */
export class Tally {
  readonly #counts = { value: 0, absent: 0, unknown: 0, unreachable: 0 };
  readonly #hostsByReason = new Map<string, HostName[]>();
  #isTruncated = false;

  add(answer: LiveAnswer): void {
    this.#counts[answer.is]++;
    if (answer.is !== 'value') this.#record(`${answer.is}: ${answer.reason}`, answer.host);
    if (answer.is !== 'value' || answer.cut !== true) return;
    this.#isTruncated = true;
    this.#record('result truncated', answer.host);
  }

  get hosts(): number {
    return Object.values(this.#counts).reduce((sum, count) => sum + count, 0);
  }

  get document(): object {
    return { is: 'end', ...this.#counts };
  }

  /** The exit code. Nonzero if the results are incomplete, so that they are not mistaken for complete ones. */
  get exit(): number {
    return exitCode({
      failed: this.#counts.unknown > 0 || this.#isTruncated,
      unreachable: this.#counts.unreachable > 0,
    });
  }

  get text(): string {
    const { value, absent, unknown, unreachable } = this.#counts;
    const counts = `${value} with results, ${absent} absent, ${unknown} unknown, ${unreachable} unreachable`;
    const reasons = [...this.#hostsByReason].sort(([, a], [, b]) => b.length - a.length);
    const lines = reasons
      .slice(0, MAX_REASONS)
      .map(([reason, hosts]) => `${printable(reason)} (${namedHosts(hosts)})\n`);
    const others = reasons.length - lines.length;
    return `${this.hosts} ${this.hosts === 1 ? 'host' : 'hosts'}: ${counts}\n${lines.join('')}${others > 0 ? `and ${others} other reasons\n` : ''}`;
  }

  #record(reason: string, host: HostName): void {
    const line = reason.replace(/\s+/g, ' ');
    const hosts = this.#hostsByReason.get(line) ?? [];
    hosts.push(host);
    this.#hostsByReason.set(line, hosts);
  }
}
