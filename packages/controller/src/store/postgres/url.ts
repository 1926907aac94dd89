import { ControllerError } from '@rolecall/protocol/controller-error';

/** The options that the driver understands. It would ignore any other, such as libpq's `target_session_attrs`. */
const OPTIONS = [
  ...['host', 'port', 'user', 'password', 'options', 'application_name'],
  ...['sslmode', 'sslcert', 'sslkey', 'sslrootcert'],
];
/** The driver cannot fall back, as `allow` and `prefer` would. */
const SSL_MODES = ['disable', 'require', 'verify-ca', 'verify-full'];

const EXAMPLE =
  'Use postgres://USER:PASSWORD@HOST:PORT/DATABASE, and percent-encode special characters in the password.';

/**
 * Validates a database URL, and returns it without its password and options, for use in messages.
 * @throws ControllerError `bad_database_url`
 */
export function describeUrl(text: string): string {
  // A URL for a Unix socket may have a user but no host.
  const url = URL.parse(text) ?? URL.parse(text.replace('@/', '@localhost/'));
  if (/@[^/@]*,[^@]*$/.test(text) || `${url?.host}${url?.searchParams.get('host')}`.includes(','))
    throw invalid('it has several hosts', 'Use one name or address that always leads to the primary.');
  if (
    url === null ||
    !['postgres:', 'postgresql:'].includes(url.protocol) ||
    url.hash !== '' ||
    /[@&=]/.test(url.pathname) ||
    /\s/.test(text) ||
    [...url.searchParams.keys()].some((name) => /\W/.test(name))
  )
    throw invalid('it is not a PostgreSQL URL', EXAMPLE);
  if (url.pathname.length < 2) throw invalid('it does not name a database', EXAMPLE);
  const unknown = [...url.searchParams.keys()].find((name) => !OPTIONS.includes(name));
  if (unknown !== undefined) throw invalid(`unknown option "${unknown}"`, `The options are: ${OPTIONS.join(', ')}`);
  const mode = url.searchParams.get('sslmode');
  if (mode !== null && !SSL_MODES.includes(mode))
    throw invalid(`unsupported sslmode "${mode}"`, `The modes are: ${SSL_MODES.join(', ')}`);
  return `postgres://${url.username && `${url.username}@`}${url.host}${url.pathname}`;
}

const invalid = (why: string, hint: string): ControllerError =>
  new ControllerError('bad_database_url', `invalid database URL: ${why}`, { hint });
