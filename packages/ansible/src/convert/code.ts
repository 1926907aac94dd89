/** Maximum line length before wrapping. */
const WIDTH = 120;

/** Builds indented source code line by line. */
export class Code {
  readonly #lines: string[] = [];
  /** The indentation level at which this code will be embedded. */
  readonly #baseDepth: number;
  #depth = 0;

  constructor(within = 0) {
    this.#baseDepth = within;
  }

  line(text: string): void {
    this.#lines.push(text === '' ? '' : `${'  '.repeat(this.#depth)}${text}`);
  }

  /** Writes comments from YAML, such that none can end early or become a directive for the compiler. */
  comments(comments: readonly string[] = []): void {
    for (const text of comments)
      this.line(
        `// ${text
          .replace(/^ /, '')
          .replace(/[\r\u2028\u2029]/g, ' ')
          .replace('@ts-', 'ts-')}`.trimEnd(),
      );
  }

  /** Returns true if a line is short enough at the current indentation. */
  fits(text: string): boolean {
    return text.length + 2 * (this.#depth + this.#baseDepth) <= WIDTH;
  }

  /** Appends a multi-line string at the current indentation. */
  lines(text: string): void {
    if (text.trim() !== '') for (const line of text.trimEnd().split('\n')) this.line(line);
  }

  /** Writes `before`, then the indented output of `within`, then `after`. */
  block(before: string, within: () => void, after = '}'): void {
    this.line(before);
    this.indented(within);
    this.line(after);
  }

  indented(within: () => void): void {
    this.#depth++;
    within();
    this.#depth--;
  }

  /** Runs `write`, and discards its output if it throws. */
  whole(write: () => void): void {
    const [lines, depth] = [this.#lines.length, this.#depth];
    try {
      write();
    } catch (error) {
      this.#lines.length = lines;
      this.#depth = depth;
      throw error;
    }
  }

  /** Adds a blank line, unless a block has just been opened. */
  gap(): void {
    if (!/(^|[{[(])$/.test(this.#lines.at(-1) ?? '')) this.line('');
  }

  /** Writes `before(args…)after`. If that is too long, object arguments are split into one entry per line. */
  call(before: string, args: readonly (string | Entries)[], after = ';'): void {
    const whole = `${before}(${args.map((arg) => (typeof arg === 'string' ? arg : inline(arg))).join(', ')})${after}`;
    if (this.fits(whole)) {
      this.line(whole);
      return;
    }
    const last = args.findLastIndex((arg) => typeof arg !== 'string' && arg.length > 1);
    const open = last === -1 ? undefined : args[last];
    if (open === undefined || typeof open === 'string') {
      this.line(whole);
      return;
    }
    const plain = (items: typeof args) => items.map((arg) => (typeof arg === 'string' ? arg : inline(arg)));
    const [first, rest] = [plain(args.slice(0, last)), plain(args.slice(last + 1))];
    const start = `${before}(${[...first, '{'].join(', ')}`;
    if (start.length + 2 * (this.#depth + this.#baseDepth) > WIDTH) {
      this.block(
        `${before}(`,
        () => {
          for (const arg of args) this.#argument(arg);
        },
        `)${after}`,
      );
      return;
    }
    this.block(start, () => this.#entries(open), `${['}', ...rest].join(', ')})${after}`);
  }

  #argument(arg: string | Entries): void {
    const whole = typeof arg === 'string' ? arg : inline(arg);
    if (typeof arg === 'string' || whole.length + 2 * (this.#depth + this.#baseDepth) < WIDTH) this.line(`${whole},`);
    else this.block('{', () => this.#entries(arg), '},');
  }

  #entries(entries: Entries): void {
    for (const [name, value] of entries) this.line(`${name === value ? name : `${name}: ${value}`},`);
  }

  text(): string {
    return this.#lines.length === 0 ? '' : `${this.#lines.join('\n')}\n`;
  }
}

/** An object literal, as pairs of key and value source code. */
export type Entries = readonly (readonly [name: string, value: string])[];

const inline = (entries: Entries): string =>
  entries.length === 0 ? '{}' : `{ ${entries.map(([name, value]) => `${name}: ${value}`).join(', ')} }`;

export const withoutComments = (code: string): string => code.replace(/^ *\/\/.*$/gm, '');
