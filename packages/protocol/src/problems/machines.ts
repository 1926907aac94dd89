import { sizeText } from '../byte-size.ts';
import { CLONE_ADVICE, cloneProblem } from '../clone-text.ts';
import { foldNames } from '../fold-names.ts';
import type { HostRow, Output } from '../index.ts';
import type { Finding } from './finding.ts';

/** Finds problems that block all other work: a full disk on the controller or a host, and cloned hosts. */
export const examineMachines = (
  status: Output<'status'> | undefined,
  hosts: readonly HostRow[],
): readonly Finding[] => [
  ...(status === undefined ? [] : controllerDisk(status)),
  ...hosts.flatMap(({ name, clones }) => (clones ? [{ what: cloneProblem(name, clones), todo: CLONE_ADVICE }] : [])),
  ...hostDisks(hosts),
];

function controllerDisk({ disk, data }: Output<'status'>): readonly Finding[] {
  if (disk === undefined || disk.state === 'ok') return [];
  const problem = disk.state === 'full' ? 'is full, so runs cannot continue' : 'is nearly full';
  const what = `the controller's disk ${problem} (${sizeText(disk.freeBytes)} free)`;
  return [{ what, todo: `free some space on the disk that holds ${data}` }];
}

function hostDisks(hosts: readonly HostRow[]): readonly Finding[] {
  const names = hosts.filter(({ diskFull }) => diskFull).map(({ name }) => name);
  if (names.length === 0) return [];
  const what = `the disk that holds /var/lib/rolecall is full on ${foldNames(names)}`;
  return [{ what, todo: 'free some space there; controller run still works' }];
}
