import type { PackageStep } from '@rolecall/protocol/package-transaction';

/** A package that is at least partly installed. */
export interface InstalledPackage {
  /** The name as it appears in the steps of a transaction. */
  readonly name: string;
  readonly version: string;
  /** `installed`, or the state in which an interrupted installation stopped. */
  readonly status: string;
  readonly hold: boolean;
  /** Unpacking or removing it was interrupted, so its files are incomplete and configuring it cannot help. */
  readonly damaged: boolean;
  /** It is selected for removal. */
  readonly deselected: boolean;
  /** Its first installation, as opposed to an upgrade, is unfinished. */
  readonly isFirstInstall?: true;
}

/** The host's package database. */
export interface Inventory {
  /** Set if it is rpm's database rather than dpkg's. */
  readonly isRpm?: true;
  /** Returns every installed architecture of a package, or only the one that the name specifies. */
  find(name: string): readonly InstalledPackage[];
  /** Returns the packages that provide another name. */
  providing(name: string): Promise<readonly InstalledPackage[]>;
  /** Returns every package. */
  all(): readonly InstalledPackage[];
  /** Returns the packages whose installation or removal was interrupted, or has failed. */
  unfinished(): readonly InstalledPackage[];
  /** Converts a declared name to the form that steps use, which omits the host's own architecture. */
  canonical(name: string): string;
}

export interface PackageSpec {
  readonly name: string;
  readonly version?: string | undefined;
}

/** A request to the package manager, which may add further steps to satisfy dependencies. */
export interface PackageRequest {
  readonly install: readonly PackageSpec[];
  /** Packages to remove, or to keep from being installed. Their configuration and data stay. */
  readonly remove: readonly string[];
  /** `listed` only upgrades the packages in `install`. `all` also upgrades whatever else needs no removal. */
  readonly upgrade?: 'all' | 'listed';
  /** The names in `install` that may be virtual, if a single package provides them. */
  readonly mayBeVirtual?: readonly string[];
  /** Held packages that may change. */
  readonly released?: readonly string[];
  readonly recommends?: boolean;
  /** Prevents the packages' services from starting. */
  readonly quiet?: boolean;
  /** Reinstalls the packages in `install` that already have their version, and allows removing damaged packages. */
  readonly repair?: boolean;
  /** Packages to mark as automatically installed, if the transaction installs them. */
  readonly automatic?: readonly string[];
}

/** A request and everything that it leads to. */
export interface Transaction {
  readonly request: PackageRequest;
  readonly steps: readonly PackageStep[];
  /** Removed packages whose successor it installs, such as the oldest kernel or a renamed package. */
  readonly superseded?: readonly string[];
}

export interface Simulation extends Transaction {
  /** Whether any package has a newer version that the transaction does not install. */
  readonly leavesOutdated: boolean;
  /** The packages whose new version comes from a security archive. */
  readonly fromSecurity: readonly string[];
}

/** An installed package that has a newer version. */
export interface Upgradable {
  readonly name: string;
  readonly architecture: string;
  readonly installed: string;
  readonly candidate: string;
  /** Whether any version after the installed one, up to the candidate, comes from a security archive. */
  readonly security: boolean;
  /** Its repository publishes no advisories, so it may be a security fix even if `security` is false. */
  readonly unclassified?: boolean;
}

/**
 * A host's package manager. It resolves and runs transactions, and leaves it to the providers to decide whether one is
 * acceptable. Failures are thrown as a `ResourceError` whose message starts with `what`.
 */
export interface PackageManager {
  /** Reads the package database. */
  inventory(): Promise<Inventory>;
  /** Returns the version that would be installed for each package. Unknown packages are omitted. */
  candidates(names: readonly string[]): Promise<ReadonlyMap<string, string>>;
  /** Returns the versions that the repositories offer for each package, newest first. */
  available(names: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>>;
  /** Returns the packages that are marked as automatically installed. */
  automatic(names: readonly string[]): Promise<readonly string[]>;
  /** Exempts packages from an autoremove. */
  markManual(names: readonly string[]): Promise<void>;
  isAtLeast(version: string, minimum: string): Promise<boolean>;
  upgradable(): Promise<readonly Upgradable[]>;
  /** Returns the packages whose update is being rolled out gradually. */
  phased(names: readonly string[]): Promise<ReadonlySet<string>>;
  /** Returns the paths that a package installed. */
  filesOf(name: string): Promise<readonly string[]>;
  /** Returns false if the package lists were never fetched. */
  hasLists(): Promise<boolean>;
  /** Resolves a request without changing anything. */
  simulate(what: string, request: PackageRequest): Promise<Simulation>;
  /**
   * Runs the transaction that `prepare` returns. If another program holds the lock, it may change the outcome, so
   * `prepare` is called again before each attempt.
   */
  commit<Prepared extends Transaction>(what: string, prepare: () => Promise<Prepared>): Promise<Prepared>;
  /** Downloads packages and their dependencies into the package manager's cache. */
  download(what: string, packages: readonly PackageSpec[]): Promise<void>;
  /** Returns true if fresh package lists might fix this error. */
  needsRefresh(error: unknown): boolean;
  /** Refreshes the package lists. Returns the reason if a repository was unreachable and its old list was kept. */
  refresh(what: string): Promise<string | undefined>;
  setHold(names: readonly string[], hold: boolean): Promise<void>;
}
