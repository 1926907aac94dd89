/** Agents report a size of 0 for these: asking a network file system can hang, and ZFS datasets share a pool. */
const UNMEASURED = /^(nfs|cifs|smb|9p|afs|ceph|gluster|lustre|ncp|fuse(\.|$)|zfs$)/;

export const isUnmeasured = ({ type, size }: { readonly type: string; readonly size: number }): boolean =>
  size === 0 && UNMEASURED.test(type);
