import type { Access, Api, Input, Output, RunId, RunScope, Verb } from '@rolecall/protocol';
import type { Reach } from '../query/reach.ts';

/** Who calls, and the call's own life. */
export interface Caller {
  /** As it stands in runs and in the audit chain. */
  readonly operator: string;
  readonly access: Access;
  /** Of an apply that was asked for: the colleague who approved it. */
  readonly approvedBy?: string | undefined;
  /** For a drift repair: the apply whose version of the site is applied again. */
  readonly repeats?: RunId | undefined;
  /** Nothing but these hosts is seen and touched; left out where the operator may on all. */
  readonly reach?: Reach | undefined;
  /** The hosts whose facts the operator may see, by any grant. Omitted for all hosts. */
  readonly visible?: Reach | undefined;
  /** Limits for the code of sites that this call evaluates. */
  readonly scopes?: readonly RunScope[] | undefined;
  /** Whether an apply that touches these hosts waits for somebody else's approval; left out where none does. */
  readonly needsApproval?: ((hosts: Iterable<string>) => boolean) | undefined;
  /** Ends when the operator goes away. What was started for him alone ends with it; runs do not. */
  readonly signal: AbortSignal;
}

/**
 * Serves one verb. Its input has passed the verb's schema and its caller may use it; it throws `ControllerError` for what it
 * refuses. A stream yields pieces as they come; it is asked for the next one only when the last has left.
 */
export type Handler<V extends Verb> = (
  input: Input<V>,
  caller: Caller,
) => Api[V]['streams'] extends true ? AsyncIterable<Output<V>> : Output<V> | Promise<Output<V>>;

/** One handler for each of these verbs: a missing one does not compile. */
export type Handlers<V extends Verb> = { readonly [K in V]: Handler<K> };

/** The verbs about sites, runs, jobs, locks and what says who members are. */
export type RunVerb = Extract<
  Verb,
  `site.${string}` | `runs.${string}` | `jobs.${string}` | `locks.${string}` | `identity.${string}` | 'why'
>;
