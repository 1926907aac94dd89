import type { Pass } from '../graph.ts';
import { referencesIn, sourceOf } from '../references.ts';
import { addEdges } from './add-edges.ts';

/** Makes a use depend on all instances of each use whose outputs it references. */
export const addOutputEdges: Pass = (graph, { site }) =>
  addEdges(
    graph,
    site.uses.map(({ use, params }) => ({
      use,
      on: referencesIn(params).map(sourceOf),
      because: 'uses outputs of',
    })),
  );
