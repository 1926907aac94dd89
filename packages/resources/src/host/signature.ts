import type { Host } from '../contract/host.ts';
import { lastLines, succeeded } from './checked.ts';

/** Contents of a block device, according to its signatures. */
export type Signature =
  | { readonly is: 'blank' }
  /** `what` describes the contents in messages, e.g. `ext4 "data"`. `type` is set for file systems and swap. */
  | {
      readonly is: 'held';
      readonly type: string | undefined;
      readonly what: string;
      readonly label?: string | undefined;
    }
  | { readonly is: 'unknown'; readonly reason: string };

/** Exit codes of blkid(8): no known signature, and conflicting signatures. */
const NOT_FOUND = 2;
const AMBIVALENT = 8;

function parseBlkid(stdout: string): Signature {
  const found = new Map(
    stdout.split('\n').map((line) => [line.split('=')[0] ?? '', line.slice(line.indexOf('=') + 1)]),
  );
  const type = found.get('TYPE');
  const table = found.get('PTTYPE');
  const label = found.get('LABEL');
  const what = type ?? (table === undefined ? 'something' : `a partition table (${table})`);
  return { is: 'held', type, label, what: label === undefined ? what : `${what} "${label}"` };
}

/** Probes a device directly, bypassing caches. It is reported as blank only if blkid and wipefs both agree. */
export async function signatureOf(host: Host, device: string): Promise<Signature> {
  const blkid = await host.query(['blkid', '--probe', '--output', 'export', '--', device]);
  if (succeeded(blkid)) return parseBlkid(blkid.stdout);
  if (blkid.exitCode === AMBIVALENT) return { is: 'held', type: undefined, what: 'several signatures at once' };
  const wipefs = await host.query(['wipefs', '--noheadings', '--output', 'TYPE', '--', device]);
  const types = wipefs.stdout.trim().split(/\s+/).join(', ');
  if (succeeded(wipefs) && types !== '') return { is: 'held', type: undefined, what: types };
  if (succeeded(wipefs) && blkid.exitCode === NOT_FOUND) return { is: 'blank' };
  const detail = lastLines(wipefs).at(-1) ?? lastLines(blkid).at(-1) ?? 'no reason was given';
  return { is: 'unknown', reason: `failed to inspect ${device}: ${detail}` };
}
