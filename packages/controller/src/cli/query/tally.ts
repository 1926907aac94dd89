import type { HostName, LiveAnswer } from '@rolecall/protocol';
import { EXIT } from '../exit.ts';
import { printable } from '../views/printable.ts';
import { namedHosts } from './named-hosts.ts';

/** Reasons that are told; hosts may each have their own. */
const MOST_REASONS = 20;

/** How many hosts answered what, and why some did not. */
export class Tally {
  readonly #counts = { value: 0, absent: 0, unknown: 0, unreachable: 0 };
  readonly #hostsBy = new Map<string, HostName[]>();
  #isTruncated = false;

  add(answer: LiveAnswer): void {
    this.#counts[answer.is]++;
    if (answer.is !== 'value') this.#note(`${answer.is}: ${answer.reason}`, answer.host);
    if (answer.is !== 'value' || answer.cut !== true) return;
    this.#isTruncated = true;
    this.#note('more than fits into an answer', answer.host);
  }

  get hosts(): number {
    return Object.values(this.#counts).reduce((sum, count) => sum + count, 0);
  }

  get document(): object {
    return { is: 'end', ...this.#counts };
  }

  /** An answer that is not whole must not look as if it were. */
  get exit(): number {
    return (
      (this.#counts.unknown > 0 || this.#isTruncated ? EXIT.hostFailed : EXIT.fine) |
      (this.#counts.unreachable > 0 ? EXIT.hostUnreachable : EXIT.fine)
    );
  }

  get text(): string {
    const { value, absent, unknown, unreachable } = this.#counts;
    const counts = `${value} with an answer, ${absent} absent, ${unknown} unknown, ${unreachable} unreachable`;
    const reasons = [...this.#hostsBy].sort(([, a], [, b]) => b.length - a.length);
    const told = reasons
      .slice(0, MOST_REASONS)
      .map(([reason, hosts]) => `${printable(reason)} (${namedHosts(hosts)})\n`);
    const others = reasons.length - told.length;
    return `${this.hosts} ${this.hosts === 1 ? 'host' : 'hosts'}: ${counts}\n${told.join('')}${others > 0 ? `and ${others} other reasons\n` : ''}`;
  }

  #note(reason: string, host: HostName): void {
    const line = reason.replace(/\s+/g, ' ');
    const hosts = this.#hostsBy.get(line) ?? [];
    hosts.push(host);
    this.#hostsBy.set(line, hosts);
  }
}
