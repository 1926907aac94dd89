import { sizeText } from '../byte-size.ts';
import type { Output } from '../index.ts';
import { restoreHint } from '../restore-hint.ts';
import type { Finding } from './finding.ts';

type DataStatus = Output<'data.status'>;

export const findStoreDamage = ({ folder, check }: DataStatus): readonly Finding[] =>
  check?.damage == null
    ? []
    : [{ what: `the controller's store is damaged: ${check.damage}`, todo: restoreHint(folder) }];

/** Returns the problems with a data directory whose store is intact. */
export function findDataProblems(status: DataStatus | undefined): readonly Finding[] {
  if (status?.store == null) return [];
  const { folder, lastPass, store } = status;
  const missing = {
    what: `sites, catalogs, artifacts or packs are missing from ${folder}/blobs: ${store.missingBlobs}`,
    todo: `Copy the files from a backup, or restore it. ${restoreHint(folder)}`,
  };
  const failed = { what: `pruning failed: ${lastPass?.error}`, todo: 'Fix the cause, then run: controller data prune' };
  const unlimited = {
    what: `no retention is set, so the store (${sizeText(store.bytes)}) keeps growing`,
    todo: 'controller data retention 90d, or to keep everything: controller data retention forever',
  };
  return [
    ...(store.missingBlobs > 0 ? [missing] : []),
    ...(lastPass?.error == null ? [] : [failed]),
    ...(store.hasRetention ? [] : [unlimited]),
  ];
}
