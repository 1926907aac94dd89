import { type Answers, type DiagnosticText, diagnostic, valuesByHost } from '@rolecall/roles';
import type { Found } from './decide.ts';

const NOT_BACKED_UP = diagnostic(
  'backup_lacks_key',
  "backups do not contain the API server's EncryptionConfiguration, and restored objects cannot be read without it",
);
const NOT_RENEWED = diagnostic(
  'kubernetes_ca_expires',
  'a CA in /etc/kubernetes/pki has less than a year left, and nothing renews it',
);

/** Warns about keys that the cluster depends on, and that the role neither backs up nor renews. */
export function keyWarnings(found: Answers<Found>, takesBackups: boolean): readonly DiagnosticText[] {
  const hosts = valuesByHost(found).map(([, state]) => state);
  return [
    ...(takesBackups && hosts.some(({ isEncrypted }) => isEncrypted) ? [NOT_BACKED_UP] : []),
    ...(hosts.some(({ caExpires }) => caExpires) ? [NOT_RENEWED] : []),
  ];
}
