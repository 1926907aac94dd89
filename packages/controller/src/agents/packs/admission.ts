import {
  type Admitted,
  MAX_ADMITTED,
  MAX_PACK_BYTES,
  type PackRow,
  type Sha256,
  type ToAgentOf,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Logger } from 'pino';
import type { Blobs } from '../../content/blobs/blobs.ts';
import { Mutex } from '../../mutex.ts';
import type { HostCa } from '../../pki/ca/host-ca.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { findPack, listPacks, nextListAt, recordPackList, setPackState } from '../../store/content/packs.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { AgentHub } from '../hub/hub.ts';

interface Parts {
  readonly database: Database;
  readonly hostCa: HostCa;
  readonly blobs: Blobs;
  readonly log: Logger;
  readonly hub: Pick<AgentHub, 'listen' | 'send' | 'linkedHosts'>;
}

/** The list is re-signed after this long, so that the accompanying certificate stays fresh. */
const SIGNED_FOR_MS = 86_400_000;

/** Tracks which packs agents may load. Admins' decisions are stored, signed, and sent to each agent before any work. */
export class Admission {
  readonly #parts: Parts;
  /** Keeps two packages from claiming one namespace at the same time. */
  readonly #admitting = new Mutex();
  #signed: { readonly message: ToAgentOf<'packs'>; readonly at: number } | undefined;
  /** Serializes signing and sending, so that an older list never follows a newer one. */
  #queue: Promise<void> = Promise.resolve();

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Call this before registering other hub listeners, so that agents receive the list before their work. */
  static async open(parts: Parts): Promise<Admission> {
    const admission = new Admission(parts);
    await admission.#sign();
    parts.hub.listen({
      linked: (host) => admission.#sendTo(host),
      unlinked: () => {},
      report: () => [],
      output: () => {},
    });
    return admission;
  }

  async list(): Promise<PackRow[]> {
    return listPacks(this.#parts.database);
  }

  /** @throws ControllerError `no_pack` */
  async show(pack: Sha256): Promise<{ readonly row: PackRow; readonly text: string }> {
    const row = await this.#row(pack);
    const content = await this.#parts.blobs.get(pack);
    if (content === undefined) throw noPackError(pack);
    return { row, text: Buffer.from(content).toString('utf8') };
  }

  /** @throws ControllerError `no_pack`, `too_large`, `name_taken`, `too_many` */
  admit(pack: Sha256, operator: string): Promise<PackRow> {
    return this.#admitting.run(() => this.#admit(pack, operator));
  }

  async #admit(pack: Sha256, operator: string): Promise<PackRow> {
    const { row, text } = await this.show(pack);
    if (text.length > MAX_PACK_BYTES) throw new ControllerError('too_large', `pack ${pack} is too large to load`);
    const admitted = (await this.list()).filter((other) => other.state === 'admitted' && other.pack !== pack);
    const owner = admitted.find((other) => nameSpace(other) === nameSpace(row) && other.package !== row.package);
    if (owner !== undefined) {
      const message = `${quoted(row)} cannot provide ${row.kind}: namespace ${nameSpace(row)} belongs to ${quoted(owner)}`;
      throw new ControllerError('name_taken', message, {
        hint: "revoke the other package's packs first; list them with: controller packs",
      });
    }
    if (admitted.length >= MAX_ADMITTED)
      throw new ControllerError('too_many', `the limit of ${MAX_ADMITTED} approved packs has been reached`);
    return this.#setState(pack, 'admitted', operator);
  }

  /** @throws ControllerError `no_pack` */
  async revoke(pack: Sha256, operator: string): Promise<PackRow> {
    await this.#row(pack);
    return this.#setState(pack, 'revoked', operator);
  }

  async #setState(pack: Sha256, state: 'admitted' | 'revoked', operator: string): Promise<PackRow> {
    const { database } = this.#parts;
    const { kind } = await this.#row(pack);
    const verb = state === 'admitted' ? 'packs.admit' : 'packs.revoke';
    await commit(
      database,
      setPackState(pack, state, operator),
      recordAuditEntry({ operator, verb, subject: `${kind} ${pack}` }),
    );
    await this.#republish();
    return this.#row(pack);
  }

  async #row(pack: Sha256): Promise<PackRow> {
    const row = await findPack(this.#parts.database, pack);
    if (row === undefined) throw noPackError(pack);
    return row;
  }

  /** Signs the current list. There is no list until a pack has been admitted or revoked. */
  async #sign(): Promise<void> {
    const decided = (await this.list()).filter(({ state }) => state !== 'asked');
    if (decided.length === 0) return;
    const at = await nextListAt(this.#parts.database);
    await commit(this.#parts.database, recordPackList(at));
    const packs = decided.flatMap(({ pack, state }) => (state === 'admitted' ? [pack] : [])).sort();
    const admitted = JSON.stringify({ schema: 'rolecall/admitted/1', at, packs } satisfies Admitted);
    this.#signed = { at, message: { type: 'packs', admitted, ...(await this.#parts.hostCa.signPacks(admitted)) } };
  }

  #sendTo(host: Parameters<AgentHub['send']>[0]): void {
    if (this.#signed === undefined) return;
    this.#parts.hub.send(host, this.#signed.message);
    if (Date.now() - this.#signed.at > SIGNED_FOR_MS)
      void this.#republish().catch((err) => this.#parts.log.error({ err }, 'could not sign the list of packs'));
  }

  #republish(): Promise<void> {
    const published = this.#queue.then(() => this.#sign()).then(() => this.#broadcast());
    this.#queue = published.catch(() => {});
    return published;
  }

  #broadcast(): void {
    if (this.#signed === undefined) return;
    for (const host of this.#parts.hub.linkedHosts()) this.#parts.hub.send(host, this.#signed.message);
  }
}

const nameSpace = ({ kind }: PackRow): string => kind.slice(0, kind.indexOf('.'));
const quoted = ({ package: name }: PackRow): string => (name === '' ? 'a site without a package' : name);

const noPackError = (pack: Sha256): ControllerError =>
  new ControllerError('no_pack', `pack ${pack} not found`, {
    hint: 'plan the site that provides it first; list packs with: controller packs',
  });
