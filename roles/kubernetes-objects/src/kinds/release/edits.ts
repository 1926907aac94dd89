import { isDeepStrictEqual } from 'node:util';
import { type DiagnosticText, diagnostic, type Host, succeeded } from '@rolecall/roles/provider';
import { dryRun } from '../object/dry-run.ts';
import { fieldsOf } from '../object/fields.ts';
import { BATCH_SIZE, liveObjects } from '../object/inspect.ts';
import { type Cluster, isNotInstalled, kubectl } from '../object/kubectl.ts';
import { encoded, isObject, isSame, type Json, type KubeObject, nameOf } from '../object/manifest.ts';
import { helm, type ReleaseRef } from './helm.ts';

const MAX_WARNINGS = 10;
const MAX_FIELDS = 3;
/** Helm overwrites this label, whatever the chart sets. */
const MANAGED_BY = 'metadata.labels["app.kubernetes.io/managed-by"]';
/** Converts YAML to one JSON object per line. Unlike a dry run, this does not fill in a default namespace. */
const TO_JSON = ['patch', '--local', '--type=merge', '--patch={}', '--filename=-', '--output=jsonpath={@}{"\\n"}'];

/**
 * Returns warnings about objects of a release that were changed or deleted outside Helm, or could not be checked. They
 * never quote values, which may be secrets.
 */
export async function editWarnings(host: Host, ref: ReleaseRef): Promise<readonly DiagnosticText[]> {
  const warnings: DiagnosticText[] = [];
  try {
    const objects = await renderedObjects(host, ref);
    for (let start = 0; start < objects.length; start += BATCH_SIZE) {
      const batch = objects.slice(start, start + BATCH_SIZE);
      warnings.push(...(await compare({ host, kubeconfig: ref.kubeconfig }, batch, ref.namespace)));
    }
  } catch (error) {
    // A JSON parser quotes its input.
    const reason = error instanceof Error && !(error instanceof SyntaxError) ? error.message : 'unreadable output';
    warnings.unshift(diagnostic('check_skipped', `its objects could not be checked for changes: ${reason}`));
  }
  return warnings.length > MAX_WARNINGS
    ? [...warnings.slice(0, MAX_WARNINGS), diagnostic('more_warnings', 'more objects are affected')]
    : warnings;
}

async function renderedObjects(host: Host, ref: ReleaseRef): Promise<readonly KubeObject[]> {
  const yaml = await host.query(helm(ref, 'get', 'manifest', ref.name, `--namespace=${ref.namespace}`));
  if (!succeeded(yaml)) throw new Error('helm get manifest failed');
  if (yaml.stdout.replace(/^\s*(#.*|---)$/gm, '').trim() === '') return [];
  const json = await host.query(kubectl(ref.kubeconfig, ...TO_JSON), { input: yaml.stdout });
  if (isNotInstalled(json)) throw new Error('kubectl is not installed');
  if (!succeeded(json)) throw new Error('kubectl cannot parse the output of helm get manifest');
  return json.stdout.split('\n').flatMap((line) => (line === '' ? [] : [encoded(JSON.parse(line, withoutNulls))]));
}

/** A chart renders an unset value as null, which `encoded` would turn into the text "null". */
const withoutNulls = (_key: string, value: Json): Json =>
  isObject(value) ? Object.fromEntries(Object.entries(value).filter(([, member]) => member !== null)) : value;

function inNamespace(object: KubeObject, namespace: string | undefined): KubeObject {
  const { namespace: _, ...metadata } = object.metadata;
  return { ...object, metadata: namespace === undefined ? metadata : { ...metadata, namespace } } as KubeObject;
}

async function compare(cluster: Cluster, objects: readonly KubeObject[], namespace: string): Promise<DiagnosticText[]> {
  const manifests = objects.map((object) => inNamespace(object, object.metadata.namespace || namespace));
  const live = await liveObjects(cluster, manifests);
  const warnings: DiagnosticText[] = [];
  const pairs: { readonly manifest: KubeObject; readonly now: KubeObject }[] = [];
  for (const manifest of manifests) {
    // Reversed, so that a cluster-wide object matches despite the namespace added above.
    const now = live.find((object) => isSame(object, manifest));
    if (now !== undefined) pairs.push({ manifest: inNamespace(manifest, now.metadata.namespace), now });
    else if (!fieldsOf(manifest).has('spec.ttlSecondsAfterFinished'))
      warnings.push(
        diagnostic('changed_outside_helm', `${manifest.kind} ${manifest.metadata.name} was deleted outside Helm`),
      );
  }
  const results = await dryRun(
    cluster,
    pairs.map(({ manifest }) => manifest),
  );
  for (const [index, { manifest, now }] of pairs.entries()) {
    const result = results[index];
    const fields = result !== undefined && 'after' in result ? editedFields(manifest, now, result.after) : undefined;
    if (fields === undefined)
      warnings.push(
        diagnostic('check_skipped', `${nameOf(now)} could not be checked: the server rejected its dry run`),
      );
    else if (fields.length > 0)
      warnings.push(
        diagnostic(
          'changed_outside_helm',
          `${nameOf(now)} was changed outside Helm, including ${fields.slice(0, MAX_FIELDS).join(', ')}`,
        ),
      );
  }
  return warnings;
}

/** Charts leave fields empty for a controller to fill in, such as a webhook's `caBundle`. */
const isEmpty = (value: Json): boolean => [null, '', '{}', []].some((empty) => isDeepStrictEqual(value, empty));

/** Compares with the result of a dry run, because the server normalises the manifest's values. */
function editedFields(manifest: KubeObject, now: KubeObject, after: KubeObject): readonly string[] {
  const [found, expected] = [fieldsOf(now), fieldsOf(after)];
  return [...fieldsOf(manifest)]
    .filter(([path, value]) => path !== MANAGED_BY && !isEmpty(value))
    .map(([path]) => path)
    .filter((path) => !isDeepStrictEqual(found.get(path), expected.get(path)));
}
