import type { PackageStep } from '@rolecall/protocol/package-transaction';

/**
 * A package's declaration on a host. A `leaving` package is no longer declared and is removed in this run.
 */
export interface PackageDeclaration {
  readonly name: string;
  readonly state: 'present' | 'absent' | 'leaving';
  readonly version?: string | undefined;
}

/** A step of a run, as recorded for a rollback. */
export type RecordedStep = PackageStep & {
  /** The package was marked as automatically installed before the step. */
  readonly automatic?: true;
};

/** A package transaction can reach beyond its own resource, so its provider needs to know about the others. */
export interface PackageScope {
  /** If a package is listed twice, the first entry counts. */
  readonly declared: readonly PackageDeclaration[];
  /** No service may start, whatever the resources say. */
  readonly quiet?: boolean;
  /** The ids of the steps that the plan showed. Undefined if there was no plan, or if it could not tell. */
  readonly planned?: ReadonlySet<string> | undefined;
  /**
   * `refreshed` is set once the run has refreshed the lists on this host, which allows other versions of the planned
   * packages. Undefined if the plan binds the versions, too.
   */
  readonly lists?: { refreshed: boolean } | undefined;
  /** In a rollback, the steps that the undone run took for each package resource, by key. */
  readonly undone?: ReadonlyMap<string, readonly RecordedStep[]> | undefined;
  /** Durably records the steps that are about to run for a package resource, for a later rollback. */
  saveForRollback?(key: string, steps: readonly RecordedStep[]): Promise<void>;
  /** Receives the steps that ran for the resource with this kind and key. */
  record?(kind: string, key: string, steps: readonly PackageStep[]): void;
}
