import { secretsIn } from '@rolecall/protocol/secret-marker';
import { SERVICES_AUTHORITY } from '@rolecall/protocol/services-authority';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, fileMode } from '../contract/schema.ts';

const pem = z.string().min(1).max(100_000);

const pair = z.strictObject({
  certificate: pem.describe('The certificate, followed by those of intermediate authorities, as PEM.'),
  key: pem.describe('Its private key, as PEM: a secret.'),
});

const name = z
  .string()
  .max(253)
  .regex(/^(\*\.)?[A-Za-z0-9_:]([A-Za-z0-9._:-]*[A-Za-z0-9])?$/, 'must be a host name or an IP address')
  .refine((text) => secretsIn(text).length === 0, 'must not contain a secret, because names are displayed');

const params = z
  .strictObject({
    path: absolutePath.describe('The file of the certificate, as PEM. This is its key.'),
    keyPath: absolutePath.describe('The file of its private key, as PEM (PKCS #8).'),
    pair: pair
      .optional()
      .describe(
        'An existing `certificate` and its `key`, which is a secret. Without it, both are created on the host.',
      ),
    authority: pair
      .optional()
      .describe(
        'The `certificate` and `key` (a secret) of your own CA, which signs it. Without this or `pair`, the certificate is self-signed.',
      ),
    from: z
      .literal('controller')
      .optional()
      .describe(
        "Has the controller's service CA sign it, so that no host holds the CA key. Cannot be combined with `pair` or `authority`.",
      ),
    trusted: z
      .string()
      .max(100_000)
      .optional()
      .describe("The controller's CA certificates, starting with the signing one. Set by the controller."),
    names: z.array(name).max(100).default([]).describe('The host names and addresses for which it is valid.'),
    usages: z
      .array(z.enum(['server', 'client']))
      .min(1)
      .default(['server'])
      .describe('Whether a server, a client or both use it.'),
    keyType: z
      .enum(['ec', 'rsa', 'ed25519'])
      .default('ec')
      .describe('The type of a new key: P-256, RSA with 3072 bits, or Ed25519.'),
    days: z.int().min(1).max(3_650).default(90).describe('How many days it is valid.'),
    renewDays: z
      .int()
      .min(1)
      .max(3_649)
      .optional()
      .describe('How many days before expiry it is renewed. Default: in the last third of its lifetime.'),
    ports: z
      .array(z.int().min(1).max(65_535))
      .min(1)
      .max(16)
      .optional()
      .describe(
        'TCP ports on this host where a service presents it. The agent connects to them in plans and after renewals and applies, and warns if it finds a different certificate.',
      ),
    owner: accountName.default('root').describe('The owner of both files.'),
    group: accountName.default('root').describe('The group of both files.'),
    mode: fileMode.default(0o644).describe('Permission bits of the certificate.'),
    keyMode: fileMode
      .default(0o600)
      .describe('Permission bits of the key. It must not be accessible to anyone but the owner and group.'),
  })
  .check(({ value, issues }) => {
    const refuse = (path: string, message: string) =>
      issues.push({ code: 'custom', input: value, path: [path], message });
    const { pair, authority, from, names, keyMode, days, renewDays } = value;
    if (pair !== undefined && authority !== undefined) refuse('authority', 'cannot be combined with `pair`');
    if (from !== undefined && (pair !== undefined || authority !== undefined))
      refuse('from', 'cannot be combined with `pair` or `authority`');
    if (from === undefined && value.trusted !== undefined)
      refuse('trusted', 'is set by the controller, and requires `from`');
    if (pair === undefined && names.length === 0)
      refuse('names', 'needs at least one name or address, unless `pair` is set');
    if (pair !== undefined && names.length > 0) refuse('names', 'cannot be combined with `pair`');
    if (value.path === value.keyPath) refuse('keyPath', 'must differ from `path`');
    if ((keyMode & 0o007) !== 0) refuse('keyMode', 'must not give other users access to the key');
    if (renewDays !== undefined && renewDays >= days) refuse('renewDays', 'must be less than `days`');
  })
  .overwrite((value) => (value.from === 'controller' ? { ...value, trusted: SERVICES_AUTHORITY } : value));

export const certificate = defineKind({
  kind: 'certificate',
  summary: 'A certificate with its private key. You provide both, or the host creates and renews them.',
  params,
  key: ({ path }) => path,
  alongside: ({ path, keyPath }) => ({ paths: [path, keyPath] }),
  example: `certificate('/etc/nginx/tls/site.crt', {
  keyPath: '/etc/nginx/tls/site.key',
  names: ['www.example.net', host.address],
  from: 'controller',
  ports: [443],
})
service('nginx', { running: true, reloadOn: ['certificate:/etc/nginx/tls/site.crt'] })`,
  holdsData: false,
  notes: [
    'A key that the host creates never leaves it, and stays the same when the certificate is renewed. Delete its file to get a new one.',
    'The agent renews it between applies, shortly before the last third of its lifetime or `renewDays` begins, for as long as the last applied site declares it. A provided `pair` is not renewed.',
    'After a renewal, services that list it in `reloadOn` are reloaded, through their unit or `reloadCommand`. Services that list it in `restartOn` are not restarted automatically: every plan shows the pending restart, and the next apply performs it. A service that reloads the files on its own needs neither.',
    'The agent requests the first host name in the certificate, so that a server with several certificates presents the right one. It cannot check ports that start without TLS, such as those of PostgreSQL.',
    "With `from: 'controller'`, the controller signs it for the names in the site, and for this host alone. Clients trust it with `file('/etc/x/ca.crt', { content: servicesAuthority })`.",
    'Your own CA certificate is appended to the one that it signed. The CA key is on the host briefly, in memory only. Anyone with root access at that time could read it, so consider an intermediate CA.',
    'Changing `days` issues a new certificate, unless another tool issued the current one. Changing `keyPath` leaves the old key file on the host, with a warning.',
    'A provided certificate must match its key. The step fails once it has expired.',
    'A rollback restores the old certificate. It fails if the key has changed, because the agent does not keep keys.',
  ],
});

export type CertificateParams = ParamsOf<typeof certificate>;
