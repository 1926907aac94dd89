import type { ShellHeld, TerminalSize, ToAgentOf } from '@rolecall/protocol';
import type { StoredShell } from '../../store/commands/shells.ts';
import type { ShellInputBuffer } from './input-buffer.ts';

/** How long a shell survives with no client attached. Without a terminal, only long enough for a reconnect. */
const DETACHED_MS = 15 * 60_000;
const DETACHED_PIPED_MS = 60_000;
/** How long to wait for output that was still in flight when the shell ended. */
const FLUSH_MS = 5_000;

/** A shell that is running or has just ended. */
export class OpenShell {
  /** The latest size, which is sent again after a reconnect. */
  size: TerminalSize | undefined;
  readonly shell: Pick<StoredShell, 'id' | 'host' | 'operator' | 'tty'>;
  readonly typed: ShellInputBuffer;
  /** Number of terminal sizes recorded so far. */
  sizes: number;
  /** Whether a hang-up was requested. */
  isEnding = false;
  /** The start message, kept until the host is known to have started the shell. */
  start: ToAgentOf<'command'> | undefined;
  #ended: { readonly bytes: number; isLate: boolean } | undefined;
  #followers = 0;
  #detachedTimer: NodeJS.Timeout | undefined;
  readonly #hangUp: () => void;
  #nextUpdate = Promise.withResolvers<void>();

  constructor(shell: OpenShell['shell'], typed: ShellInputBuffer, sizes: number, hangUp: () => void) {
    this.shell = shell;
    this.typed = typed;
    this.sizes = sizes;
    this.#hangUp = hangUp;
    this.#startDetachedTimer();
  }

  get hasEnded(): boolean {
    return this.#ended !== undefined;
  }

  /** Attaches a client. Returns a function that detaches it. */
  follow(): () => void {
    this.#followers += 1;
    clearTimeout(this.#detachedTimer);
    return () => {
      this.#followers -= 1;
      if (this.#followers === 0) this.#startDetachedTimer();
    };
  }

  /** Resolves on the shell's next update. */
  get news(): Promise<void> {
    return this.#nextUpdate.promise;
  }

  tell(): void {
    this.#nextUpdate.resolve();
    this.#nextUpdate = Promise.withResolvers();
  }

  /** Marks the shell as ended. `bytes` is the total size of its output. */
  ended(bytes: number): void {
    clearTimeout(this.#detachedTimer);
    const end = { bytes, isLate: false };
    this.#ended = end;
    setTimeout(() => {
      end.isLate = true;
      this.tell();
    }, FLUSH_MS).unref();
    this.tell();
  }

  /** Whether a client at this position has received everything that it will get. */
  isOver({ terminal, stdout, stderr }: ShellHeld): boolean {
    return this.#ended !== undefined && (this.#ended.isLate || terminal + stdout + stderr >= this.#ended.bytes);
  }

  close(): void {
    clearTimeout(this.#detachedTimer);
    this.tell();
  }

  #startDetachedTimer(): void {
    if (this.hasEnded) return;
    clearTimeout(this.#detachedTimer);
    this.#detachedTimer = setTimeout(this.#hangUp, this.shell.tty ? DETACHED_MS : DETACHED_PIPED_MS).unref();
  }
}
