import {
  act,
  ask,
  assert,
  type Declared,
  type DiagnosticText,
  diagnostic,
  type Host,
  passWithWarning,
} from '@rolecall/roles';
import { task } from './config.ts';
import { pinningWarnings } from './containerd.ts';
import type { NodeParams } from './params.ts';

const DELETES_EMPTY_DIRS = diagnostic(
  'drain_deletes_empty_dirs',
  "a drain deletes the data in the pods' emptyDir volumes",
);

/** Returns the warnings about a node, for the `warnings` of its role. */
export const nodeWarnings = ({
  host,
  params,
}: {
  readonly host: Host;
  readonly params: NodeParams;
}): readonly DiagnosticText[] => [
  ...(params.emptyDirs === undefined ? [DELETES_EMPTY_DIRS] : []),
  ...pinningWarnings(host, params),
];

/** @deprecated Use `nodeWarnings`. */
export const emptyDirWarning = ({ emptyDirs }: NodeParams): readonly Declared[] =>
  emptyDirs === undefined
    ? [assert('emptyDirs', { path: '/', warning: DELETES_EMPTY_DIRS, hint: 'Set `emptyDirs`.' })]
    : [];

/** Puts a drained node back into service. */
export const undrain = (): Declared => act.command(task('undrain'), { name: 'uncordon the node if it can run pods' });

/** Probes a node with a command that explains a failure on stderr. Any output of a success is a warning. */
export const readinessProbe = (argv: readonly string[], timeoutMs: number) =>
  ask.command(argv, {
    reads: 'everything',
    timeoutMs,
    until: ({ exitCode, stdout, stderr }) => {
      if (exitCode !== 0) return stderr.trim().split('\n').at(-1) || false;
      return stdout.trim() === '' || passWithWarning(stdout.trim() as DiagnosticText);
    },
  });
