/** A command that a fake host recognises, with its result and side effects. The first matching rule wins. */
export interface CommandRule {
  /** Arguments to match. A trailing `…` matches any remaining arguments. */
  readonly argv: readonly string[];
  /** Matches only while the host's marks have these values. `null` means that the mark is unset. */
  readonly when?: Readonly<Record<string, string | null>>;
  /** Maximum number of matches. Unlimited by default. */
  readonly times?: number;
  readonly exitCode?: number | null;
  readonly stdout?: string | readonly string[];
  readonly stderr?: string | readonly string[];
  readonly timedOut?: boolean;
  /** Marks to set on the host. */
  readonly marks?: Readonly<Record<string, string | null>>;
  /** Files to write, or to remove (`null`). */
  readonly files?: Readonly<Record<string, GivenEntry | null>>;
  /** Delayed effects, applied once a provider has waited long enough. */
  readonly later?: readonly Later[];
}

export interface Later extends Pick<CommandRule, 'marks' | 'files'> {
  readonly afterMs: number;
}

/** A file system entry: the text of a regular file, or a full description. */
export type GivenEntry =
  | string
  | {
      readonly type?: 'file' | 'directory' | 'link' | 'other';
      readonly content?: string;
      readonly target?: string;
      readonly owner?: string;
      readonly group?: string;
      readonly mode?: string;
      /** The size that `stat` reports, for files too large to hold. Defaults to the length of `content`. */
      readonly size?: number;
    };

/** Initial state of a fake host. Parent directories are created implicitly. */
export interface Given {
  readonly files?: Readonly<Record<string, GivenEntry>>;
  readonly commands?: readonly CommandRule[];
  readonly marks?: Readonly<Record<string, string>>;
  readonly facts?: unknown;
  /** Address of the controller, and whether reconnecting succeeds. */
  readonly link?: { readonly host: string; readonly port: number; readonly isReached: boolean };
  /** Pending restarts and reloads, by service key. */
  readonly pendingRestarts?: Readonly<
    Record<string, readonly { readonly action: 'restart' | 'reload'; readonly because: string }[]>
  >;
  /** @deprecated Use `pendingRestarts`. */
  readonly owed?: Given['pendingRestarts'];
}

/** Joins an array of lines, which is easier to read in JSON than a string with `\n`. */
export const textOfLines = (text: string | readonly string[] | undefined): string =>
  typeof text === 'string' || text === undefined ? (text ?? '') : text.map((line) => `${line}\n`).join('');
