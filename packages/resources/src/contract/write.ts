/** The observed state of a resource. `unknown` stops the engine with the given reason. */
export type Observed<State> =
  | { readonly is: 'present'; readonly state: State }
  /** `assumedBecause` is set if absence could not be verified. The plan of a removal warns about that. */
  | { readonly is: 'absent'; readonly assumedBecause?: string }
  | { readonly is: 'unknown'; readonly reason: string };

/** A resource that needs to be written, with its observed state. */
export interface Write<Params, State> {
  readonly params: Params;
  readonly found: Exclude<Observed<State>, { readonly is: 'unknown' }>;
}
