import { packHashOf } from '@rolecall/compiler/pack-hash';
import type { Client } from './client/client.ts';
import type { Context } from './context.ts';
import { shippedKinds } from './shipped-kinds.ts';

/**
 * Trusts the undecided packs that are identical to this installation's own, if the operator may trust packs. An admin who
 * runs this program already trusts its code. Returns true if there were any.
 */
export async function trustShippedPacks(client: Client, { stderr }: Context): Promise<boolean> {
  try {
    const packs = await client.call('packs.list', {});
    // An upgrade changes a pack's hash, which must not undo its revocation.
    const revoked = packs.filter(({ state }) => state === 'revoked').map(({ kind }) => kind);
    const undecided = packs.filter(({ state, kind }) => state === 'asked' && !revoked.includes(kind));
    const kinds = (await shippedKinds()).filter(({ kind }) => undecided.some((row) => row.kind === kind));
    const hashes = await Promise.all(kinds.map(packHashOf));
    const shipped = undecided.filter(({ pack }) => hashes.includes(pack));
    for (const { pack, kind } of shipped) {
      await client.call('packs.admit', { pack });
      stderr.write(`Trusted the pack for ${kind}, which ships with Rolecall.\n`);
    }
    return shipped.length > 0;
  } catch (error) {
    // The caller's own error has the instructions for an admin.
    if (error instanceof Error && 'fault' in error) return false;
    throw error;
  }
}
