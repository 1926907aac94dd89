import { z } from 'zod';
import { Sha256 } from '../ids.ts';
import { PackRow } from '../pack.ts';
import { SecretName } from '../secret.ts';
import { answers } from './route.ts';

/** Methods for the controller itself and its stored data. Blobs use `PUT` and `GET /blobs/SHA256` instead. */
export const controllerRoutes = {
  /** Returns the controller's version, address and number of hosts. */
  status: answers(
    'view',
    z.strictObject({}),
    z.strictObject({
      version: z.string(),
      data: z.string(),
      url: z.string(),
      /** The hash of the server's public key, in the format of curl's `--pinnedpubkey`. */
      fingerprint: z.string().optional(),
      hosts: z.int(),
      linked: z.int(),
      /** The state of the data directory's disk. `full` means that the controller can't store anything. */
      disk: z.strictObject({ state: z.enum(['ok', 'low', 'full']), freeBytes: z.number() }).optional(),
    }),
  ),
  /** Returns the given hashes whose content the controller does not have. */
  'blobs.missing': answers('operate', z.strictObject({ hashes: z.array(Sha256).max(1_000) }), z.array(Sha256)),
  /** Stores a new version of a secret. The value is base64-encoded. */
  'secrets.set': answers(
    'admin',
    z.strictObject({ name: SecretName, value: z.base64().max(262_144), force: z.boolean().optional() }),
    z.strictObject({ version: z.int() }),
  ),
  /** Stores the value of an earlier version as a new version. `to` defaults to the one before the current version. */
  'secrets.revert': answers(
    'admin',
    z.strictObject({ name: SecretName, to: z.int().min(1).optional(), force: z.boolean().optional() }),
    z.strictObject({ version: z.int(), to: z.int() }),
  ),
  /** Lists the secrets, without their values. */
  'secrets.list': answers(
    'view',
    z.strictObject({}),
    z.array(z.strictObject({ name: SecretName, version: z.int(), at: z.number() })),
  ),
  /** Returns the current value as base64. Always fails once secrets are write-only. */
  'secrets.show': answers(
    'admin',
    z.strictObject({ name: SecretName }),
    z.strictObject({ version: z.int(), value: z.base64() }),
  ),
  /** Permanently disables `secrets.show`. This can't be undone through the API. */
  'secrets.writeOnly': answers('admin', z.strictObject({}), z.strictObject({ since: z.number() })),
  /** Removes a secret. */
  'secrets.remove': answers(
    'admin',
    z.strictObject({ name: SecretName, force: z.boolean().optional() }),
    z.strictObject({ removed: z.boolean() }),
  ),
  /** Lists the generations of the service CA, newest first. `trusted` is PEM. */
  'authority.show': answers(
    'view',
    z.strictObject({}),
    z.strictObject({
      trusted: z.string(),
      generations: z.array(
        z.strictObject({ number: z.int(), is: z.enum(['next', 'signing', 'former']), notAfter: z.number() }),
      ),
    }),
  ),
  /** Performs one step of rotating the service CA's key. */
  'authority.change': answers(
    'admin',
    z.strictObject({ step: z.enum(['prepare', 'switch', 'retire']) }),
    z.strictObject({}),
  ),
  /** Lists the packs, which contain the code of custom resource kinds. */
  'packs.list': answers('view', z.strictObject({}), z.array(PackRow)),
  /** Returns a pack with its code. */
  'packs.show': answers('view', z.strictObject({ pack: Sha256 }), z.strictObject({ row: PackRow, text: z.string() })),
  /** Allows agents to load a pack that came with a site. */
  'packs.admit': answers('admin', z.strictObject({ pack: Sha256 }), PackRow),
  /** Stops agents from loading a pack. */
  'packs.revoke': answers('admin', z.strictObject({ pack: Sha256 }), PackRow),
  /** Verifies the audit chain and, if `known` is given, that it contains the entry with that hash. */
  'audit.verify': answers(
    'admin',
    z.strictObject({ known: Sha256.optional() }),
    z.strictObject({
      rows: z.int(),
      head: Sha256,
      broken: z.strictObject({ seq: z.int(), why: z.string() }).nullable(),
    }),
  ),
  /** Lists the audit entries that match all given filters, newest first. */
  'audit.list': answers(
    'admin',
    z.strictObject({
      limit: z.int().min(1).max(10_000),
      operator: z.string().max(300).optional(),
      /** A method name, or a prefix such as `runs.`. */
      verb: z.string().max(64).optional(),
      /** A case-insensitive substring of the subject. */
      subject: z.string().max(300).optional(),
      /** Milliseconds since the epoch. */
      since: z.number().optional(),
      until: z.number().optional(),
      /** For pagination: returns only entries before this sequence number. */
      before: z.int().min(1).optional(),
    }),
    z.array(
      z.strictObject({
        seq: z.int(),
        at: z.number(),
        operator: z.string(),
        verb: z.string(),
        subject: z.string(),
        hash: Sha256,
      }),
    ),
  ),
} as const;
