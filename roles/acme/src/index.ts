export { type AcmeContext, acmeJobs, acmePackages, acmeResources, issuerOf } from './certificates.ts';
export { type Account, accountParams, certificateName, domainName } from './params.ts';
export { certificatePath } from './paths.ts';
export { acme } from './role.ts';
