import { FrameSplitter } from './carriage-returns.ts';
import { printable } from './printable.ts';

/** A longer line is printed in parts instead of being held in memory until it ends. */
const MAX_HELD_CHARACTERS = 64 * 1024;

interface Source {
  readonly decoder: InstanceType<typeof TextDecoder>;
  /** Throws on invalid UTF-8, after which it is set to undefined. */
  validator: InstanceType<typeof TextDecoder> | undefined;
  readonly frames: FrameSplitter;
  held: string;
}

/** Formats the output of many hosts for one stream as `HOST | line`, with control characters escaped. */
export class PrefixedLines {
  readonly #sources = new Map<string, Source>();
  /** The host whose last line has been only partially printed. */
  #unfinished: string | undefined;
  readonly #isData: boolean;

  /** In data, a carriage return within a line is escaped. Otherwise it starts a new line. */
  constructor({ isData = false } = {}) {
    this.#isData = isData;
  }

  /** Returns the text to print for a chunk of output. */
  add(host: string, bytes: Uint8Array): string {
    const source = this.#sources.get(host) ?? {
      decoder: new TextDecoder(),
      validator: new TextDecoder('utf-8', { fatal: true }),
      frames: new FrameSplitter(),
      held: '',
    };
    this.#sources.set(host, source);
    validate(source, bytes);
    const decoded = source.decoder.decode(bytes, { stream: true });
    const lines = (source.held + (this.#isData ? decoded : source.frames.split(decoded))).split('\n');
    source.held = lines.pop() ?? '';
    const text = lines.map((line) => this.#line(host, line)).join('');
    if (source.held.length <= MAX_HELD_CHARACTERS) return text;
    const part = this.#part(host, source.held);
    source.held = '';
    return text + part;
  }

  /** Returns the rest of a host's output, and whether bytes were lost because they are not UTF-8. */
  end(host: string): { readonly text: string; readonly isBinary: boolean } {
    const source = this.#sources.get(host);
    if (source === undefined) return { text: '', isBinary: false };
    this.#sources.delete(host);
    validate(source, undefined);
    const rest = source.held + source.decoder.decode();
    const text = rest !== '' || this.#unfinished === host ? this.#line(host, rest) : '';
    return { text, isBinary: source.validator === undefined };
  }

  #line(host: string, line: string): string {
    const text = this.#part(host, line.replace(/\r$/, ''));
    this.#unfinished = undefined;
    return `${text}\n`;
  }

  #part(host: string, part: string): string {
    const lineBreak = this.#unfinished === undefined ? '' : '\n';
    const prefix = this.#unfinished === host ? '' : `${lineBreak}${host} | `;
    this.#unfinished = host;
    return prefix + printable(part);
  }
}

function validate(source: Source, bytes: Uint8Array | undefined): void {
  try {
    source.validator?.decode(bytes, { stream: bytes !== undefined });
  } catch {
    source.validator = undefined;
  }
}
