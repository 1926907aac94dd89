import { type Client, RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { findStored } from './find-stored.ts';

/** Prints to stderr the hosts for which an expression cannot be evaluated. Returns whether there are any. */
export async function reportUndecided(client: Client, { stderr }: Context, where: string): Promise<boolean> {
  try {
    const { unknown, note } = await findStored(client, where, { paths: [], shown: [] }, undefined);
    stderr.write(note);
    return unknown > 0;
  } catch (error) {
    if (!(error instanceof RefusedError) || error.code !== 'not_allowed') throw error;
    stderr.write('Hosts with unknown facts may be missing: this token may not use query.\n');
    return false;
  }
}
