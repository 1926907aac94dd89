import { X509Certificate } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { dayOf } from '@rolecall/resources/certificate';
import { signBySite } from '../../pki/renewal/site-authority.ts';
import {
  AGENT_COMMAND,
  expiryOf,
  type FoundCertificate,
  inspectCertificate,
  laggingPorts,
  OLD_AGENT,
  parseChain,
} from './certificates.ts';
import { lastLine, notRemoved, type Removal } from './context.ts';

const DAY_MS = 86_400_000;
/** Services get this many pauses to present the new certificate. */
const PICKUP_ATTEMPTS = 10;
const PAUSE_MS = 1_000;

/** A certificate that is signed, but not yet on the host. */
export interface Replacement {
  /** As PEM. Undefined if the host signs it itself. */
  readonly pem: string | undefined;
  readonly days: number;
  readonly expiresAt: number;
}

/**
 * Signs a certificate for the same key and the declared names. Returns undefined if the site supplies the certificate, or if
 * it already lasts that long.
 * @throws ControllerError `not_removed` if the new one could not be installed, or might not be trusted
 */
export async function replacementFor(
  removal: Removal,
  { params, catalog, chain, users }: FoundCertificate,
  days: number,
): Promise<Replacement | undefined> {
  const { host, serviceCa, secrets } = removal;
  const { path, names, usages, authority, from, pair } = params;
  const refuse = (why: string, hint = `apply the site ${catalog.site}, then try again`) =>
    notRemoved(host, `cannot reissue ${path}: ${why}`, hint);
  const [leaf] = chain;
  const wanted = Date.now() + days * DAY_MS;
  if (pair !== undefined) return undefined;
  if (users === OLD_AGENT) throw refuse(users, `run: controller hosts upgrade ${host}`);
  if (leaf === undefined || !catalog.isFinished) throw refuse('it is missing, or its apply did not finish');
  if (typeof users === 'string') throw refuse(users);
  if (expiryOf(removal, chain) >= wanted) return undefined;
  const request = { path, names, usages, days };
  const signed = authority && signBySite({ ...request, authority }, leaf.publicKey, catalog.secrets, secrets);
  if (signed?.ok === false) throw refuse(signed.why);
  const pem = from === undefined ? signed?.pem : (await serviceCa.issueFor({ ...request, key: leaf.publicKey })).pem;
  // During a CA rotation, the host's peers may not trust the new CA yet.
  if ((pem === undefined ? leaf.subject : new X509Certificate(pem).issuer) !== leaf.issuer)
    throw refuse('another CA signed the current one');
  return { pem, days, expiresAt: pem === undefined ? wanted : expiryOf(removal, parseChain(pem)) };
}

/** Installs a certificate and reloads the running services that watch it. Returns its new state. */
export async function replaceCertificate(
  removal: Removal,
  found: FoundCertificate,
  { pem, days, expiresAt }: Replacement,
): Promise<FoundCertificate> {
  const { host, operator, audit } = removal;
  const { path, keyPath, names, usages } = found.params;
  const by = pem === undefined ? 'signed by itself' : `serial ${new X509Certificate(pem).serialNumber.toLowerCase()}`;
  const subject = `${path} on ${host} for ${names.join(', ')} until ${dayOf(new Date(expiresAt))} (${by})`;
  // The entry comes first, because the host has the certificate even if a later step fails.
  await audit.record({ operator, verb: 'certificate.extended', subject });
  const request = JSON.stringify({ path, keyPath, next: pem ?? { names, usages, days } });
  await run(removal, `installing ${path}`, [...AGENT_COMMAND, 'install', request]);
  const running = typeof found.users === 'string' ? [] : found.users.running.map(({ unit }) => unit);
  for (const { unit, reload } of found.watchers)
    if (reload !== undefined && running.includes(unit)) await run(removal, `reloading ${unit}`, reload);
  for (let attempt = 0; ; attempt++) {
    const now = await inspectCertificate(removal, found);
    if (laggingPorts(now).length === 0 || attempt === PICKUP_ATTEMPTS) return now;
    await sleep(PAUSE_MS);
  }
}

async function run({ host, exec }: Removal, task: string, argv: readonly string[]): Promise<void> {
  const { ok, stderr } = await exec(argv);
  if (!ok) throw notRemoved(host, `${task} failed: ${lastLine(stderr)}`, 'fix the cause, then repeat the command');
}
