import { isDeepStrictEqual } from 'node:util';
import { type Catalog, type CatalogResource, type Declared, type SecretName, secretsIn } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';

// Most resources of a use are the same on all of its hosts. As one object, each is kept, validated and serialised once.

/** The resources of each use's first host, by key. */
const models = new WeakMap<object, ReadonlyMap<string, readonly Declared[]>>();

/** Replaces each resource with an equal one from the first call for this context, if there is one. */
export function shareResources(context: object, resources: readonly Declared[]): readonly Declared[] {
  const model = models.get(context);
  if (model === undefined)
    models.set(
      context,
      Map.groupBy(resources, ({ key }) => key),
    );
  return resources.map((own) => model?.get(own.key)?.find((other) => isDeepStrictEqual(own, other)) ?? own);
}

function oncePerResource<T>(compute: (resource: CatalogResource) => T): (resource: CatalogResource) => T {
  const results = new WeakMap<CatalogResource, T>();
  return (resource) => {
    if (!results.has(resource)) results.set(resource, compute(resource));
    return results.get(resource) as T;
  };
}

/** Returns a resource's canonical JSON. */
export const textOf = oncePerResource(canonical);
const secretsOf = oncePerResource((resource) => secretsIn(JSON.stringify(resource)));

/** Returns the secrets that resources refer to, in the order of their first use. */
export const secretsInResources = (resources: readonly CatalogResource[]): readonly SecretName[] => [
  ...new Set(resources.flatMap(secretsOf)),
];

/** Returns the same text as `canonical`. */
export const catalogText = (catalog: Catalog): string =>
  canonical({ ...catalog, resources: [] }).replace(
    '"resources":[]',
    () => `"resources":[${catalog.resources.map(textOf).join()}]`,
  );
