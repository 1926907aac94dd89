import type { Access, Api, ApiMethod, Input, Output, RunEventOf, RunId, RunScope } from '@rolecall/protocol';
import type { Reach } from '../query/reach.ts';
import type { StoreWrite } from '../store/core/commit.ts';

/** Describes work that the controller starts automatically. Its apply has to pass the gate in `run/unattended`. */
export interface Unattended {
  readonly cause: NonNullable<RunEventOf<'created'>['cause']>;
  /** A run with a higher term that changes the site's desired state supersedes the work. */
  readonly term?: number;
  /** An operator's reason for ignoring windows and freezes. */
  readonly overrideWindow?: string | undefined;
  /** The compiler's warnings, for the plan to show. */
  readonly warnings?: readonly string[] | undefined;
  /** Returns writes to commit with the new apply. They throw if the work is no longer wanted. */
  readonly claim?: (run: RunId) => readonly StoreWrite[];
}

/** The identity and permissions of an API caller, and the call's abort signal. */
export interface Caller {
  /** The operator's name, as recorded in runs and the audit log. */
  readonly operator: string;
  readonly access: Access;
  /** Set for an admin without any limits. `owner` is the controller's own token. */
  readonly unrestricted?: 'admin' | 'owner' | undefined;
  /** For an apply that needed approval: the operator who approved it. */
  readonly approvedBy?: string | undefined;
  readonly unattended?: Unattended | undefined;
  /** For a rollback: the version of the site that it returns to. */
  readonly returnsTo?: number | undefined;
  /** For a repair, rotation or scheduled apply: the apply whose version of the site is applied again. */
  readonly repeats?: RunId | undefined;
  /** For a plan that only changes parameters: the apply that uploaded the code. */
  readonly codeFrom?: RunId | undefined;
  /** Adds the servers' checks for this secret's rotation to a plan. */
  readonly checksRotation?: string | undefined;
  /** The only hosts that this call may read or change. Omitted if unrestricted. */
  readonly reach?: Reach | undefined;
  /** The hosts whose facts the operator may see, by any grant. Omitted for all hosts. */
  readonly visible?: Reach | undefined;
  /** Limits for the code of sites that this call evaluates. */
  readonly scopes?: readonly RunScope[] | undefined;
  /** Returns whether an apply on these hosts needs approval. Omitted if the operator never needs it. */
  readonly needsApproval?: ((hosts: Iterable<string>) => boolean) | undefined;
  /** Aborted when the client disconnects. This cancels work that serves only this call; runs continue. */
  readonly signal: AbortSignal;
}

/**
 * Handles one API method. The input has already been validated and the caller authorized. Throws `ControllerError` to
 * reject the call. A streaming handler is asked for its next item only after the previous one has been sent.
 */
export type Handler<V extends ApiMethod> = (
  input: Input<V>,
  caller: Caller,
) => Api[V]['streams'] extends true ? AsyncIterable<Output<V>> : Output<V> | Promise<Output<V>>;

/** A handler for each of the given methods. Omitting one is a compile error. */
export type Handlers<V extends ApiMethod> = { readonly [K in V]: Handler<K> };

/** The API methods for sites, runs, jobs, locks and member identities. */
export type RunMethod = Extract<
  ApiMethod,
  | `site.${string}`
  | `runs.${string}`
  | `runbooks.${string}`
  | `jobs.${string}`
  | `locks.${string}`
  | `identity.${string}`
  | 'why'
>;
