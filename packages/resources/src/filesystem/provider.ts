import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { usedOnce } from '../contract/used-once.ts';
import { runChecked } from '../host/checked.ts';
import { requireRootOwnedPath } from '../host/own-path.ts';
import { readEach } from '../host/read-each.ts';
import { type Signature, signatureOf } from '../host/signature.ts';
import { grow, unusedMiB, writableMountPoint } from './grow.ts';
import type { FilesystemParams } from './resource.ts';

export interface FilesystemState {
  readonly type: string;
  readonly label: string | null;
  /** With `grow`, the space that an apply would add. */
  readonly unusedMiB?: number | null;
  /** With `grow`, true if there is space to add, but the file system is not mounted read-write. */
  readonly waitsForMount?: boolean;
}

/** mkfs can take minutes on a large disk. */
const TIMEOUT_MS = 3_600_000;
const LABEL: Readonly<Record<FilesystemParams['type'], string>> = { ext4: '-L', xfs: '-L', btrfs: '--label' };

const wipeHint = (device: string): string =>
  `If you do not need its contents, make sure that it is not mounted, and run "wipefs --all ${device}" on the host.`;

const notBlankMessage = ({ device, type }: FilesystemParams, what: string): string =>
  `${device} holds ${what}, not ${type}, so it was not changed. ${wipeHint(device)}`;

async function probe(host: Host, params: FilesystemParams): Promise<Signature> {
  const { device } = params;
  if ((await host.stat(device)) === undefined)
    return { is: 'unknown', reason: `the device ${device} does not exist. Attach it, or correct its path.` };
  return signatureOf(host, device);
}

async function growthOf(host: Host, params: FilesystemParams): Promise<Partial<FilesystemState>> {
  if (params.grow !== true) return {};
  const mountPoint = await writableMountPoint(host, params.device);
  const unused = await unusedMiB(host, params, mountPoint);
  if (unused === 0) return {};
  return mountPoint === undefined ? { waitsForMount: true } : { unusedMiB: unused };
}

function warnings({ device, label }: FilesystemParams, state: FilesystemState | undefined): readonly DiagnosticText[] {
  if (state === undefined) return [];
  const actual = state.label === null ? 'no label' : `the label "${state.label}"`;
  return [
    ...(label === undefined || label === state.label
      ? []
      : [
          diagnostic(
            'setting_not_in_effect',
            `${device} has ${actual}, not "${label}"`,
            'labels are set only at creation: change it on the host, or declare the current one',
          ),
        ]),
    ...(state.waitsForMount ? [diagnostic('filesystem_not_grown', `${device} has unused space`)] : []),
  ];
}

async function read(host: Host, params: FilesystemParams): Promise<Observed<FilesystemState>> {
  const found = await probe(host, params);
  switch (found.is) {
    case 'blank':
      return { is: 'absent' };
    case 'held':
      if (found.type !== params.type) return { is: 'unknown', reason: notBlankMessage(params, found.what) };
      return {
        is: 'present',
        state: { type: found.type, label: found.label ?? null, ...(await growthOf(host, params)) },
      };
    case 'unknown':
      return found;
  }
}

async function make(host: Host, params: FilesystemParams): Promise<void> {
  const { device, type, label, options = [] } = params;
  await requireRootOwnedPath(host, device);
  const found = await probe(host, params);
  if (found.is !== 'blank') {
    throw new ResourceError('not_blank', found.is === 'held' ? notBlankMessage(params, found.what) : found.reason);
  }
  const argv = [`mkfs.${type}`, ...(label === undefined ? [] : [LABEL[type], label]), ...options, device];
  await runChecked(
    host,
    `failed to create a file system on ${device}`,
    { argv, timeoutMs: TIMEOUT_MS, uninterruptible: true },
    'mkfs is in the package e2fsprogs, xfsprogs or btrfs-progs.',
  );
}

/** Only a person may destroy the contents of a disk. */
const holdsDataError = (device: string): ResourceError =>
  new ResourceError('holds_data', `the file system on ${device} is not removed, because it may hold data.`, {
    hint: wipeHint(device),
  });

/** Creates file systems on blank devices, and grows them on request. */
export const filesystemProvider: Provider<FilesystemParams, FilesystemState> = {
  holdsData: true,
  want: ({ type, grow }) => ({ type, ...(grow === true && { unusedMiB: null }) }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params, found } of changes) await (found.is === 'present' ? grow(host, params) : make(host, params));
  },
  warnings,
  warningsAboutEdit: usedOnce('options', 'change the file system with its own tools, such as tune2fs'),
  async remove(host, params) {
    const found = await probe(host, params);
    if (found.is === 'held' && found.type === params.type) throw holdsDataError(params.device);
  },
  async capture(host, params) {
    const found = await probe(host, params);
    return { state: { type: found.is === 'held' ? (found.type ?? found.what) : null } };
  },
  keptByUndo: ({ state = {} }) => (state.type === null ? 'it may hold data' : undefined),
  async restore(_host, { device }, { state = {} }) {
    if (state.type !== null) return;
    throw holdsDataError(device);
  },
};
