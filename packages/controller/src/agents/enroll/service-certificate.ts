import {
  AssignmentId,
  type CatalogResource,
  type HostName,
  SERVICES_AUTHORITY,
  type Sha256,
  serviceCertificateText,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfAssignment, partsOfInstance } from '@rolecall/protocol/id-parts';
import { z } from 'zod';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { BlobGrants } from '../../contract/hub.ts';
import type { ServiceCa } from '../../pki/ca/service-ca.ts';
import { provenKey } from '../../pki/renewal/proven-key.ts';
import { Refusals } from '../../pki/renewal/refusals.ts';
import type { Audit } from '../../store/audit-log/audit.ts';

/** A host's request for a service certificate. */
const Asked = z.strictObject({
  /** The assignment whose catalog declares the certificate. */
  assignment: AssignmentId,
  /** Path of the certificate file, which identifies it in the catalog. */
  path: z.string().max(4_096),
  names: z.array(z.string().max(253)).max(100),
  /** SubjectPublicKeyInfo in PEM. */
  publicKey: z.string().max(4_000),
  /** A signature over `serviceCertificateText`, in base64. */
  proof: z.base64().max(2_000),
});
type Asked = z.infer<typeof Asked>;

/** The catalog parameters of a certificate that the controller signs. */
const Declared = z.object({
  path: z.string(),
  from: z.literal('controller'),
  names: z.array(z.string()).min(1),
  usages: z.array(z.enum(['server', 'client'])).min(1),
  days: z.int().min(1),
});
type Declared = z.infer<typeof Declared>;

export interface SigningParts {
  readonly services: ServiceCa;
  readonly blobs: Pick<BlobGrants, 'get'>;
  readonly audit: Audit;
  /** Returns the catalog of an assignment, or undefined if it is not in progress. */
  readonly catalogOf: (assignment: AssignmentId) => Sha256 | undefined;
}

/**
 * Signs service certificates for hosts. A certificate's contents come from the catalog, never from the host's request.
 */
export class ServiceCertificates {
  readonly #parts: SigningParts;
  readonly #refusals: Refusals;

  constructor(parts: SigningParts) {
    this.#parts = parts;
    this.#refusals = new Refusals(parts.audit);
  }

  /** @throws ControllerError `malformed`, or `not_allowed` if the certificate is not declared for this host */
  async sign(host: HostName, body: unknown): Promise<{ readonly certificate: string }> {
    const { services, audit } = this.#parts;
    const parsed = Asked.safeParse(body);
    if (!parsed.success) throw new ControllerError('malformed', 'invalid certificate request');
    const { names, usages, days, path } = await this.#declared(host, parsed.data);
    const { assignment, publicKey } = parsed.data;
    const key = provenKey(parsed.data, serviceCertificateText(assignment, path, publicKey));
    if (key === undefined)
      throw await this.#refusals.of(host, parsed.data, 'the host did not prove possession of the key');
    const issued = await services.issueFor({ names, usages, days, key });
    const what = `${path} on ${host} for ${names.join(', ')} (serial ${issued.serial})`;
    await audit.record({ operator: `host ${host}`, verb: 'certificate.signed', subject: what });
    return { certificate: issued.pem };
  }

  async #declared(host: HostName, request: Asked): Promise<Declared> {
    const { instance } = partsOfAssignment(request.assignment);
    const catalog = partsOfInstance(instance).host === host ? this.#parts.catalogOf(request.assignment) : undefined;
    if (catalog === undefined)
      throw await this.#refusals.of(host, request, `the host has no assignment ${request.assignment}`);
    const found = declaredIn(await resourcesIn(this.#parts.blobs, catalog), request.path);
    if (found === undefined)
      throw await this.#refusals.of(host, request, "the host's catalog does not declare this certificate");
    if (!haveSameItems(found.names, request.names)) {
      throw await this.#refusals.of(
        host,
        request,
        `the host's catalog declares different names: ${found.names.join(', ')}`,
      );
    }
    return found;
  }
}

function declaredIn(resources: readonly CatalogResource[], path: string): Declared | undefined {
  for (const { kind, params } of resources) {
    const declared = kind === 'certificate' ? Declared.safeParse(params).data : undefined;
    if (declared?.path === path) return declared;
  }
  return undefined;
}

const haveSameItems = (a: readonly string[], b: readonly string[]): boolean =>
  JSON.stringify([...a].sort()) === JSON.stringify([...b].sort());

/** Replaces the service CA marker in a declaration with the CA bundle. */
export function withAuthority<T>(declared: T, services: Pick<ServiceCa, 'bundle'>): T {
  const text = JSON.stringify(declared);
  if (!text.includes(SERVICES_AUTHORITY)) return declared;
  const bundle = JSON.stringify(services.bundle).slice(1, -1);
  return JSON.parse(text.replaceAll(SERVICES_AUTHORITY, () => bundle)) as T;
}
