import { decode, decodeOutput, detailsIn, FromAgent, type FromAgentOf, type OutputChunk } from '@rolecall/protocol';
import type { RawData } from 'ws';
import type { HubListener } from '../../contract/hub.ts';
import { type StoreOutputResult, storeOutput } from '../../store/commands/output.ts';
import { afterCommit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Decide, Intake } from '../../store/core/intake.ts';
import { putDetails } from '../../store/facts/details.ts';
import { putFacts } from '../../store/facts/facts.ts';
import { putPackages } from '../../store/facts/packages.ts';
import { putSources } from '../../store/facts/source-packages.ts';
import { recordHostAddress } from '../../store/hosts/hosts.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import { ownerOfOutput } from './owner.ts';
import { Refusal } from './refusal.ts';
import { answerRenewal } from './renewal.ts';
import { type Reports, refuseForeign } from './reports.ts';
import type { Requests } from './requests.ts';

export interface ReceiverParts {
  readonly database: Database;
  readonly intake: Intake<Link>;
  readonly requests: Requests;
  readonly reports: Reports;
  /** Notifies every listener of an event on a connection. */
  readonly tell: (link: Link, say: (listener: HubListener) => void) => void;
  /** Closes a connection because of an error that was detected asynchronously. */
  readonly refuse: (link: Link, error: unknown) => void;
}

/** Handles the messages that follow `hello`. */
export class Receiver {
  readonly #parts: ReceiverParts;
  /** Sequence number of the last stored report on each connection. */
  readonly #lastStored = new WeakMap<Link, number>();

  constructor(parts: ReceiverParts) {
    this.#parts = parts;
  }

  /** @throws Refusal if the message is invalid or not allowed */
  receive(link: Link, message: Exclude<FromAgent, { type: 'hello' }>): void {
    const { intake, requests, refuse } = this.#parts;
    switch (message.type) {
      case 'beat':
        link.isDiskFull = message.diskFull === true;
        return;
      case 'answers':
      case 'exchanged':
      case 'planned':
        requests.answered(link, message);
        return;
      case 'typed':
        this.#parts.tell(link, (listener) => listener.typed?.(link.host, message));
        return;
      case 'touched':
        this.#parts.tell(link, (listener) => listener.touched?.(link.host, message));
        return;
      case 'sources':
        this.#store(link, putSources(link.host, message.hash, message.sources));
        return;
      case 'renew':
        answerRenewal(link, message, refuse);
        return;
      case 'facts': {
        const { hash, facts } = message;
        const address = 'unknown' in facts.net ? link.address : facts.net.address;
        this.#store(link, putFacts(link.host, hash, facts), recordHostAddress(link.host, address));
        return;
      }
      case 'packages':
        this.#store(link, putPackages(link.host, message.hash, message.packages));
        return;
      case 'details':
        this.#store(link, putDetails(link.host, message.hash, detailsIn(message.details)));
        return;
      case 'report':
        if (message.body.report === 'finished') link.resumed.delete(message.body.assignment);
        intake.add({ sender: link, from: 'agent', load: () => this.#loadReport(link, message) });
        return;
      default:
        message satisfies never;
    }
  }

  /** @throws Refusal if the frame is not valid output */
  receiveOutput(link: Link, data: RawData): void {
    const chunk = decodeOutput(Array.isArray(data) ? Buffer.concat(data) : new Uint8Array(data));
    if (chunk === undefined) throw new Refusal(CLOSE.notUnderstood, 'malformed: invalid binary output frame');
    this.#parts.intake.add({ sender: link, from: 'agent', load: () => this.#loadOutput(link, chunk) });
  }

  async #loadReport(link: Link, report: FromAgentOf<'report'>): Promise<Decide> {
    const decide = await this.#parts.reports.load(link, report);
    return () => {
      const writes = decide();
      this.#lastStored.set(link, report.seq);
      return [...writes, afterCommit(() => this.#acknowledge(link, report.seq))];
    };
  }

  /** An acknowledgement covers all reports before it, so only the last report of a transaction needs one. */
  #acknowledge(link: Link, seq: number): void {
    if (this.#lastStored.get(link) === seq) link.send({ type: 'acknowledge', seq });
  }

  #store(link: Link, ...changes: readonly StoreWrite[]): void {
    this.#parts.intake.add({ sender: link, from: 'agent', load: () => () => changes });
  }

  async #loadOutput(link: Link, sent: OutputChunk): Promise<Decide> {
    const owner = await ownerOfOutput(this.#parts.database, sent.of);
    refuseForeign(link.host, owner);
    // Drop output of a command that is no longer known, without requesting a resend.
    if (owner === undefined) return () => [afterCommit(() => this.#announceOutput(link, sent, { is: 'repeat' }))];
    const write: StoreWrite<StoreOutputResult> = {
      ...storeOutput(link.host, sent),
      onSettled: (outcome) => outcome.status === 'fulfilled' && this.#announceOutput(link, sent, outcome.value),
    };
    return () => [write];
  }

  #announceOutput(link: Link, sent: OutputChunk, placed: StoreOutputResult): void {
    const { tell } = this.#parts;
    const { of, stream } = sent;
    const key = `${stream} ${of}`;
    if (placed.is === 'stored') {
      link.gaps.delete(key);
      tell(link, (listener) => listener.output(link.host, placed.chunk));
      return;
    }
    // Every chunk that is already in flight hits the same gap, so request a resend only once.
    if (placed.is === 'gap' && !link.gaps.has(key)) {
      link.gaps.add(key);
      link.send({ type: 'outputHeld', of, stream, bytes: placed.held });
    }
    tell(link, (listener) => listener.outputSkipped?.(link.host, sent));
  }
}

/**
 * Decodes a text frame.
 * @throws Refusal
 */
export function decodeAgentMessage(data: RawData): FromAgent {
  const decoded = decode(FromAgent, data.toString());
  if (decoded.ok) return decoded.message;
  throw new Refusal(CLOSE.notUnderstood, `${decoded.reason}: ${decoded.detail}`);
}
