import { artifact, type Declared, defineRole, directory, kindFunction, locked, releaseParam, z } from '@rolecall/roles';
import { type Manifest, named } from './generated-name.ts';
import { manifest, object } from './kinds/object/resource.ts';
import { release } from './kinds/release/resource.ts';

const declareObject = kindFunction(object, 'manifest');

/** Declares an object in a Kubernetes cluster. The role must list `object` in its `kinds`. */
export const kubeObject = declareObject as unknown as (
  manifest: Manifest,
  options?: Parameters<typeof declareObject>[1],
) => Declared<'kubernetes.object'>;

/** Declares a Helm release. The role must list `release` in its `kinds`. */
export const helmRelease = kindFunction(release, 'name');

const { kubeconfig, force } = object.params.shape;

const { metadata } = manifest.shape;
const name = metadata.shape.name;
const prefix = z
  .string()
  .max(245)
  .regex(/^[A-Za-z0-9][A-Za-z0-9:._-]*$/, 'an object name may only contain letters, digits, "-" and "."');
/** A manifest with either a `name` or a `generateName`. */
const declared = manifest.extend({
  metadata: metadata
    .extend({ name: name.optional(), generateName: prefix.optional() })
    .refine(
      (names) => (names.name === undefined) !== (names.generateName === undefined),
      'set either `name` or `generateName`',
    ),
});

/** Manages objects in a Kubernetes cluster from one host that can reach it. */
export const kubernetesObjects = defineRole({
  name: 'kubernetes-objects',
  needs: { families: { debian: 'tested', rhel: 'untested' } },
  kinds: [object],
  params: z.object({
    objects: z.array(declared).max(2_000),
    kubeconfig,
    timeoutMs: object.params.shape.timeoutMs,
    force,
  }),
  resources: ({ params: { objects, ...options } }) =>
    objects.map((entry) => kubeObject(named(entry as Manifest), options)),
});

const CHARTS = '/var/lib/rolecall-charts';

const archive = releaseParam.pick({ sha256: true, url: true, checksums: true }).strict();
const { name: releaseName, namespace, chart, version, values, timeoutMs } = release.params.shape;

/**
 * Manages Helm releases from one host that can reach the cluster. A chart may be an archive, at a `url` or on the controller.
 */
export const helmReleases = defineRole({
  name: 'helm-releases',
  needs: { families: { debian: 'tested', rhel: 'untested' } },
  kinds: [release],
  params: z.object({
    releases: z
      .array(z.object({ name: releaseName, namespace, chart: z.union([chart, archive]), version, values, timeoutMs }))
      .max(500),
    kubeconfig,
  }),
  resources: ({ params: { releases, kubeconfig: cluster } }) => {
    const hasArchives = releases.some((entry) => typeof entry.chart !== 'string');
    const all = releases.flatMap(({ chart: source, name: entryName, ...options }) => {
      if (typeof source === 'string')
        return [helmRelease(entryName, { ...options, chart: source, kubeconfig: cluster })];
      const path = `${CHARTS}/${options.namespace}.${entryName}`;
      const { sha256, url } = locked(source);
      return [
        // The digest is part of the version because a chart can change without a new version number.
        artifact(path, {
          version: `${options.version}-${sha256.slice(0, 12)}`,
          sha256,
          url,
          format: 'tar.gz',
          strip: 1,
        }),
        helmRelease(entryName, { ...options, chart: `${path}/current`, digest: sha256, kubeconfig: cluster }),
      ];
    });
    return hasArchives ? [directory(CHARTS, { remove: 'made' }), ...all] : all;
  },
});
