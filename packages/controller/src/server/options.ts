// Parsers for the options of `controller serve`. The command line can load these without loading the server.
export { allowsUnverifiedEmail, parseScopes } from '../auth/oidc/options.ts';
export { describeUrl } from '../store/postgres/url.ts';
export { parseAdvertised } from './advertise.ts';
