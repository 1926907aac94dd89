/** The parts of the file system that a resource changes. A plan uses them to predict failures. */
export interface Footprint {
  /** Paths that it writes or removes. By default, the paths that its kind declares. */
  readonly paths?: readonly string[];
  /** Directories in which it may create anything. */
  readonly trees?: readonly string[];
  /** True if it doesn't need the parent directories of `paths` to exist. */
  readonly createsParents?: boolean;
  /** A file that it depends on, usually a program, and the package that provides it. */
  readonly needs?: { readonly path: string; readonly packageName: string; readonly onlyOnDebian?: true } | undefined;
}

/** A file attribute that stops even root from replacing or removing an entry. See chattr(1). */
export type Protection = 'immutable' | 'append-only';
