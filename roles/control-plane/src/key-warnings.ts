import { type Answers, valuesByHost } from '@rolecall/roles';
import type { Found } from './decide.ts';

const NOT_BACKED_UP =
  "backups do not contain the API server's EncryptionConfiguration, and restored objects cannot be read without it. Keep a copy of that file and its keys";
const NOT_RENEWED =
  'a CA in /etc/kubernetes/pki has less than a year left, and nothing renews it. Find it with kubeadm certs check-expiration, and rotate it';

/** Warns about keys that the cluster depends on, and that the role neither backs up nor renews. */
export function keyWarnings(found: Answers<Found>, takesBackups: boolean): readonly string[] {
  const hosts = valuesByHost(found).map(([, state]) => state);
  return [
    ...(takesBackups && hosts.some(({ isEncrypted }) => isEncrypted) ? [NOT_BACKED_UP] : []),
    ...(hosts.some(({ caExpires }) => caExpires) ? [NOT_RENEWED] : []),
  ];
}
