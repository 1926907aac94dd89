/** The description of a code, for `controller explain` and the reference. */
export interface CodeEntry {
  /** The cause and its consequences, in full sentences. */
  readonly meaning: string;
  /** The suggested fix. It is shown with each diagnostic that has no hint of its own, so it starts in lowercase. */
  readonly hint: string;
  /** The page of the manual with details, without `docs/` and `.md`, such as `how-to/roles/jobs-and-locks#locks`. */
  readonly manual?: string;
  /** Set for a note, which needs no decision. Only `--diff` shows it, and it never fails a run. */
  readonly isNote?: true;
}

export type CodeTable = Readonly<Record<string, CodeEntry>>;
