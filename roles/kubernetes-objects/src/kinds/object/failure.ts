import { type Completed, ResourceError } from '@rolecall/roles/provider';
import { complaints } from './kubectl.ts';
import { isObject, isSecret, type KubeObject } from './manifest.ts';

const CONFLICT = /Apply failed with \d+ conflict/;

/** Hints, keyed by a pattern in the error output. The first match wins. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/kubectl.* (no such program|could not be started)/, 'Declare kubectl on this host before any Kubernetes objects.'],
  [
    CONFLICT,
    'Another field manager has set these fields to different values. Remove them from the manifest, or take ownership with `force: true`.',
  ],
  [/namespaces "[^"]*" not found/, 'Declare the Namespace before the objects in it.'],
  [/no matches for kind/, 'Declare the CustomResourceDefinition before objects of its kind, or check `apiVersion`.'],
  [/field is immutable/, 'This field is immutable. Declare the object under another name, or delete it first.'],
  [/unknown field/, 'The server does not recognise this field. Check its name and position.'],
  [
    /forbidden/i,
    "The kubeconfig's user lacks permission for this. Grant it, or set `kubeconfig` to another user's file.",
  ],
  [
    /connection to the server|Unable to connect|connection refused/,
    'Check that the API server is running and reachable from this host.',
  ],
];

const DEFAULT_HINT = "Check the server's error message, and correct the manifest.";

export const hintFor = (lines: readonly string[]): string =>
  HINTS.find(([pattern]) => lines.some((line) => pattern.test(line)))?.[1] ?? DEFAULT_HINT;

/** Redacts the values of Secrets, because the server quotes a manifest that it cannot parse. */
export function withoutValues(lines: readonly string[], objects: readonly KubeObject[]): readonly string[] {
  const values = objects
    .filter(isSecret)
    .flatMap(({ data }) => Object.values(isObject(data) ? data : {}))
    .map(String)
    .filter((value) => value !== '');
  const all = values
    .flatMap((value) => [value, Buffer.from(value, 'base64').toString()])
    .filter((candidate) => candidate !== '');
  return lines.map((line) =>
    all.sort((a, b) => b.length - a.length).reduce((text, secret) => redact(text, secret), line),
  );
}

const redact = (text: string, value: string): string => text.replaceAll(value, '‹secret›');

/** Builds the error for a failed kubectl call. The message starts with `what`. */
export function refusal(
  what: string,
  argv: readonly string[],
  completed: Completed,
  objects: readonly KubeObject[],
  concerns: readonly object[],
): ResourceError {
  const lines = withoutValues(complaints(completed), objects);
  // kubectl prints each conflicting field on its own line.
  const printed = lines.some((line) => CONFLICT.test(line)) ? lines.join(' ').slice(0, 1000) : lines[0];
  const reason = completed.timedOut ? 'kubectl timed out' : (printed ?? 'kubectl printed no error');
  return new ResourceError('kubernetes_refused', `${what}: ${reason.replace(/^error: /, '')}`, {
    command: argv,
    lastLines: lines.slice(-20),
    hint: hintFor(lines),
    concerns,
  });
}

const UNREACHABLE =
  /The connection to the server|Unable to connect|connection refused|no route to host|timeout|context deadline exceeded/;

/** Returns true if the API server could not be reached, so the state of the objects is unknown. */
export const isUnanswered = (completed: Completed): boolean =>
  completed.timedOut || complaints(completed).some((line) => UNREACHABLE.test(line));

export function unanswered(completed: Completed): ResourceError {
  const lines = complaints(completed);
  const reason = completed.timedOut ? 'kubectl timed out' : (lines.at(-1) ?? 'kubectl printed no error');
  return new ResourceError('kubernetes_unanswered', `the cluster did not respond: ${reason}`, {
    lastLines: lines,
    hint: hintFor(lines),
  });
}

export const KUBECTL_MISSING = 'kubectl_missing';

export const kubectlMissing = (): ResourceError =>
  new ResourceError(KUBECTL_MISSING, 'cannot read Kubernetes objects: kubectl is not installed on this host', {
    hint: 'Declare kubectl on this host before any Kubernetes objects, and keep it until they are removed.',
  });
