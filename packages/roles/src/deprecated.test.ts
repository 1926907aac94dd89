import * as sdk from './index.ts';
import { buildSite } from './site.ts';

test.each([
  ['founder', sdk.founder, sdk.bootstrapNode],
  ['declareRole', sdk.declareRole, sdk.placeholderRole],
  ['known', sdk.known, sdk.requireFact],
  ['moving', sdk.moving, sdk.inProgress],
  ['noted', sdk.noted, sdk.passWithWarning],
  ['withoutData', sdk.withoutData, sdk.statelessRecipes],
])('%s is an alias of its replacement', (_, alias, replacement) => {
  expect(alias).toBeInstanceOf(Function);
  expect(alias).toBe(replacement);
});

test.each([{ leastInProduction: 3 }, { minInProduction: 3 }])('a role can set its minimum size with %j', (cluster) => {
  const store = sdk.placeholderRole({ name: 'store', needs: {}, cluster });
  const { document } = buildSite(sdk.defineSite({ name: 'test', hosts: { a: {} }, use: () => void store.on(['a']) }));
  expect(document.roles[0]?.cluster.leastInProduction).toBe(3);
});
