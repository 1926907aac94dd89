import type { KeyObject } from 'node:crypto';
import { certificateRenewalText, type HostName, InstanceId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { z } from 'zod';
import type { BlobGrants } from '../../contract/hub.ts';
import type { Audit } from '../../store/audit-log/audit.ts';
import type { Database } from '../../store/core/database.ts';
import type { ServiceCa } from '../ca/service-ca.ts';
import { type AppliedCertificate, appliedCertificate } from './declared.ts';
import { provenKey } from './proven-key.ts';
import { Refusals } from './refusals.ts';
import { type SecretValues, type Signed, signBySite } from './site-authority.ts';

/** A host's request to renew a certificate between applies. */
const RenewalRequest = z.strictObject({
  /** The instance that declares the certificate. */
  instance: InstanceId,
  /** Path of the certificate file. */
  path: z.string().max(4_096),
  /** SubjectPublicKeyInfo in PEM. */
  publicKey: z.string().max(4_000),
  /** A signature over `certificateRenewalText`, in base64. */
  proof: z.base64().max(2_000),
});

/** The response to a renewal. `certificate` is null for a self-signed certificate, which only the host can issue. */
export interface Renewed {
  readonly certificate: string | null;
}

export interface RenewalDeps {
  readonly database: Database;
  readonly blobs: Pick<BlobGrants, 'get'>;
  readonly secrets: SecretValues;
  readonly serviceCa: Pick<ServiceCa, 'issueFor'>;
  readonly audit: Audit;
}

/**
 * Signs certificates between applies. The last applied catalog is the authorisation: a host gets only what is declared
 * for it, and only while the instance exists.
 */
export class Renewals {
  readonly #deps: RenewalDeps;
  readonly #refusals: Refusals;

  constructor(deps: RenewalDeps) {
    this.#deps = deps;
    this.#refusals = new Refusals(deps.audit);
  }

  /** @throws ControllerError `malformed`, or `not_allowed` if the certificate is not applied on this host */
  async renew(host: HostName, body: unknown): Promise<Renewed> {
    const { database, blobs, audit } = this.#deps;
    const request = RenewalRequest.safeParse(body).data;
    if (request === undefined) throw new ControllerError('malformed', 'invalid certificate renewal request');
    const { instance, path, publicKey } = request;
    const isOwn = partsOfInstance(instance).host === host;
    const applied = isOwn ? await appliedCertificate(database, blobs, instance, path) : undefined;
    if (applied === undefined)
      throw await this.#refusals.of(host, request, `no applied site declares it for ${instance}`);
    const key = provenKey(request, certificateRenewalText(instance, path, publicKey));
    if (key === undefined) throw await this.#refusals.of(host, request, 'the host did not prove possession of the key');
    const signed = await this.#sign(applied, key);
    if (signed?.ok === false) throw await this.#refusals.of(host, request, signed.why);
    const by = signed === null ? 'signed by itself' : `serial ${signed.serial}`;
    const subject = `${path} on ${host} for ${applied.declared.names.join(', ')} (${by})`;
    await audit.record({ operator: `host ${host}`, verb: 'certificate.renewed', subject });
    return { certificate: signed?.pem ?? null };
  }

  async #sign({ declared, secrets }: AppliedCertificate, key: KeyObject): Promise<Signed | null> {
    const { from, authority } = declared;
    if (authority !== undefined) return signBySite({ ...declared, authority }, key, secrets, this.#deps.secrets);
    if (from === undefined) return null;
    const { pem, serial } = await this.#deps.serviceCa.issueFor({ ...declared, key });
    return { ok: true, pem, serial };
  }
}
