import { type DiagnosticText, diagnostic, type Observed } from '@rolecall/roles/provider';
import type { Json } from './manifest.ts';

type State = Readonly<Record<string, Json>>;

/** The state property that holds the reason why the cluster could not be read. Its desired value is `null`. */
export const UNREADABLE = 'state unknown';

/**
 * Returns the state of a resource on a host that has a kubeconfig but lacks `program`.
 *
 * It is not `absent`, because a removal would then succeed without deleting anything. It is not `unknown` either,
 * because that stops a plan, and the same apply may install the program first.
 */
export const withoutProgram = (program: 'kubectl' | 'helm'): Observed<State> => ({
  is: 'present',
  state: { [UNREADABLE]: `${program} is not installed` },
});

/** This usually means that there is no cluster, but the file may also have been lost. */
export const withoutKubeconfig = (kubeconfig: string): Observed<State> => ({
  is: 'absent',
  assumedBecause: `${kubeconfig} is missing`,
});

export function unreadableWarnings(state: State | undefined): readonly DiagnosticText[] {
  const reason = state?.[UNREADABLE];
  if (typeof reason !== 'string') return [];
  return [
    diagnostic(
      'check_skipped',
      `its current state is unknown because ${reason}`,
      'the apply fails unless it installs the program first',
    ),
  ];
}
