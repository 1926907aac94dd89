/** The file next to a converted playbook's site that holds its `Origins`. */
export const ORIGINS_FILE = 'origins.json';

/** The generated code that starts at the line `from` was converted from this line of a YAML file. */
export interface Origin {
  readonly from: number;
  /** Relative to the working directory of the conversion. */
  readonly file: string;
  readonly line: number;
}

/** The origins in each generated file, in ascending order. */
export type Origins = Readonly<Record<string, readonly Origin[]>>;
