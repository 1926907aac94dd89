import { decodeArchive } from '@rolecall/compiler/archive';
import { hashOf } from '@rolecall/compiler/hash';
import { type CustomKind, MAX_PACK_BYTES, PACK_API, type Sha256 } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import type { BlobGrants } from '../../contract/hub.ts';
import { addPack, packMadeFrom } from '../../store/content/packs.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';

/** A provider as bundled by the CLI. */
const BundledProvider = z.strictObject({
  package: z.string().max(214),
  version: z.string().max(64),
  code: z.string().max(MAX_PACK_BYTES),
});

interface Store {
  readonly database: Database;
  readonly blobs: BlobGrants;
}

/** Returns the pack for a kind that a site's role provides, building and storing it on first use. */
export async function packFor({ database, blobs }: Store, bundle: Sha256, kind: CustomKind): Promise<Sha256> {
  const provider = providerIn(await blobs.get(bundle), kind);
  const from = hashOf(canonical({ api: PACK_API, kind: kind.kind, params: kind.params, provider }));
  const known = await packMadeFrom(database, from);
  if (known !== undefined && (await blobs.has(known))) return known;
  const content = Buffer.from(await textOf(kind, provider));
  if (content.length > MAX_PACK_BYTES) throw tooLarge(kind);
  const pack = await blobs.put(content);
  const { package: name, version } = provider;
  await commit(database, addPack(from, { package: name, version, pack, kind: kind.kind, bytes: content.length }));
  return pack;
}

async function textOf(kind: CustomKind, provider: z.infer<typeof BundledProvider>): Promise<string> {
  // Imported lazily, because only sites with custom kinds need the schema compiler.
  const { packText } = await import('@rolecall/agent/pack');
  try {
    return packText(kind, provider);
  } catch (cause) {
    throw new ControllerError('bad_kind', cause instanceof Error ? cause.message : String(cause), {
      at: kind.source,
      cause,
    });
  }
}

function providerIn(archive: Uint8Array | undefined, { kind, provider, source }: CustomKind) {
  const content = archive === undefined ? undefined : decodeArchive(archive).files[provider];
  const noProviderError = (why: string) =>
    new ControllerError('bad_kind', `kind ${kind} has no provider: ${why}`, { at: source });
  if (content === undefined)
    throw noProviderError("declare one with `provider: new URL('./provider.ts', import.meta.url)`");
  const bytes = Buffer.from(content, 'base64');
  if (bytes.length > 2 * MAX_PACK_BYTES) throw tooLarge({ kind, source });
  const read = BundledProvider.safeParse(tryParseJson(bytes));
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  throw issue?.path[0] === 'code'
    ? tooLarge({ kind, source })
    : noProviderError('the referenced file was not bundled as a provider');
}

function tryParseJson(bytes: Buffer): unknown {
  try {
    return JSON.parse(bytes.toString('utf8'));
  } catch {
    return undefined;
  }
}

const tooLarge = ({ kind, source }: Pick<CustomKind, 'kind' | 'source'>): ControllerError =>
  new ControllerError('too_large', `the pack for ${kind} exceeds ${MAX_PACK_BYTES} bytes`, {
    at: source,
    hint: 'remove libraries from the provider; its `host` argument covers most needs',
  });
