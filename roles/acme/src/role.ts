import { defineRole } from '@rolecall/roles';
import { acmeJobs, acmeResources } from './certificates.ts';
import { params } from './params.ts';
import { certificatePath } from './paths.ts';

/** Gets certificates from an ACME authority such as Let's Encrypt, renews them, and shares them between hosts. */
export const acme = defineRole({
  name: 'acme',
  needs: { families: { debian: 'tested' } },
  params,
  resources: (context) => acmeResources(context),
  jobs: (context) => acmeJobs(context),
  clusterOutputs: ({ use, params: { certificates } }) => ({
    paths: Object.fromEntries(Object.keys(certificates).map((name) => [name, certificatePath(use, name)])),
  }),
});
