// Progress meters redraw their line after a carriage return. Passing that on would let a host overwrite our own text.

/** Before closing punctuation, it is part of a name from a file with Windows line endings: `sh: make\r: not found`. */
const REDRAW = /\r(?![:,)'"’])/;

/** Keeps only the last state of each redrawn line. */
export const lastFrame = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.split(REDRAW).findLast((frame) => frame.trim() !== '') ?? '')
    .join('\n');

/** Puts each state of a redrawn line on a line of its own, so that no output is lost. Use one for each stream. */
export class FrameSplitter {
  #position: 'start' | 'text' | 'returned' = 'start';

  /** Converts the next chunk. A CRLF may span two chunks. */
  split(chunk: string): string {
    return chunk.replace(/\r|\n|[^\r\n]+/g, (token) => {
      const before = this.#position;
      if (token === '\r') {
        if (before === 'text') this.#position = 'returned';
        return before === 'text' ? '\n' : '';
      }
      this.#position = token === '\n' ? 'start' : 'text';
      return token === '\n' && before === 'returned' ? '' : token;
    });
  }
}
