import type { Report } from '@rolecall/protocol';
import { REVISION_OF_COMMANDS, REVISION_OF_STREAMING, REVISION_OF_TERMINALS } from '@rolecall/protocol/limits';
import type { SendQueue } from '@rolecall/protocol/send-queue';
import type { Journal } from '../journal/journal.ts';
import type { ReportCursor } from '../journal/read-reports.ts';

/** So many reports are under way without being acknowledged. */
const WINDOW = 512;
const PIECE_BYTES = 128 * 1024;

/** Sends the journal's reports in their order on one link, from the first that is not acknowledged. */
export class ReportSender {
  readonly #journal: Journal;
  readonly #queue: SendQueue;
  readonly #revision: number;
  #cursor: ReportCursor;

  /** `revision`: what the controller at the other end knows. */
  constructor(journal: Journal, queue: SendQueue, revision: number) {
    this.#revision = revision;
    this.#journal = journal;
    this.#queue = queue;
    this.#cursor = journal.cursorAfter(journal.state.acknowledged);
  }

  /** Sends what there is and what the link takes. */
  pump(): void {
    while (this.#queue.hasRoom() && this.#cursor.seq - this.#journal.state.acknowledged < WINDOW) {
      const { reports, cursor } = this.#journal.read(this.#cursor, PIECE_BYTES);
      this.#cursor = cursor;
      if (reports.length === 0) return;
      for (const { seq, body } of reports)
        this.#queue.send(JSON.stringify({ type: 'report', seq, body: knownAt(this.#revision, body) }));
    }
  }
}

/** A report as a controller of this revision takes it. */
export function knownAt(revision: number, body: Report): Report {
  if (body.report === 'command' && revision < REVISION_OF_STREAMING) {
    const { redacted: _, bytes, ...known } = body;
    return revision < REVISION_OF_TERMINALS || bytes === undefined ? known : { ...known, bytes };
  }
  if (revision >= REVISION_OF_COMMANDS || body.report !== 'resource') return body;
  const { commands: _, ...known } = body;
  return known;
}
