import type { Facts, HostName, MeasuredHost } from '@rolecall/protocol';
import { formatAlternatives, showBytes } from './amounts.ts';
import { missingFact } from './not-measured.ts';
import { partsOf, requiredSize } from './required-size.ts';
import { type Check, type Found, factOf, hostsOf, type PlacedUse, placeOf, type Subject, usesOn } from './subject.ts';

/** Allowance for file system overhead. ext4 uses under 2% of the disk, and XFS about 2% including its log. */
const FS_OVERHEAD = 0.05;

type Mount = Extract<Facts['mounts'], readonly unknown[]>[number];

/** Checks the data disk of each use: its size, whether it is dedicated, its file system and its disk type. */
export const checkDisks: Check = (subject) => [
  ...checkKnownDisks(subject),
  ...missingFact(subject, 'disk', (known, use) => {
    const { disk, path } = requiredSize(subject, use);
    return disk > 0 && !mountOf(factOf(known, 'mounts') ?? [], path)?.size;
  }),
];

const checkKnownDisks: Check = (subject) =>
  hostsOf(subject).flatMap(([host, known]) => {
    const mounts = factOf(known, 'mounts');
    if (mounts === undefined) return [];
    const placed = usesOn(subject, host).flatMap((use) => {
      const mount = mountOf(mounts, requiredSize(subject, use).path);
      return mount === undefined ? [] : [{ ...use, mount }];
    });
    const paths = [...new Set(placed.map(({ mount }) => mount.path))];
    return [
      ...paths.flatMap((path) =>
        tooSmall(
          subject,
          host,
          placed.filter(({ mount }) => mount.path === path),
        ),
      ),
      ...(subject.site.wants?.mode === 'demo' ? [] : placed.flatMap((use) => checkDiskType(subject, host, known, use))),
    ];
  });

type OnMount = PlacedUse & { readonly mount: Mount };

const mountOf = (mounts: readonly Mount[], path: string): Mount | undefined =>
  mounts
    .filter((mount) => mount.path === '/' || path === mount.path || path.startsWith(`${mount.path}/`))
    .toSorted((a, b) => b.path.length - a.path.length)[0];

function tooSmall(subject: Subject, host: HostName, placed: readonly OnMount[]): Found[] {
  const parts = placed.map((part) => ({ use: part.use, amount: requiredSize(subject, part).disk }));
  const wanted = parts.reduce((sum, { amount }) => sum + amount, 0);
  const mount = placed[0]?.mount;
  // File systems report a size of 0 if it is unknown.
  if (mount === undefined || mount.size === 0 || mount.size >= wanted * (1 - FS_OVERHEAD)) return [];
  return [
    {
      code: 'disk_short',
      host,
      what: `disk at ${mount.path}`,
      measured: showBytes(mount.size),
      wanted: `${showBytes(wanted)} for ${partsOf(parts, showBytes)}`,
      todo: `give ${host} a ${showBytes(wanted)} disk at ${requiredSize(subject, placed[0] as OnMount).path}`,
      at: placeOf(subject, host),
    },
  ];
}

function checkDiskType(subject: Subject, host: HostName, known: MeasuredHost | undefined, placed: OnMount): Found[] {
  const { use, role, mount } = placed;
  const disk = role.needs.disk;
  if (disk === undefined) return [];
  const { ownDisk, filesystems } = requiredSize(subject, placed);
  const common = { host, use, what: `disk at ${disk.path}`, at: placeOf(subject, host) };
  const found: Found[] = [];
  if (ownDisk && mount.path === '/') {
    found.push({
      ...common,
      code: 'disk_shared',
      measured: 'on the root file system',
      wanted: 'a dedicated file system',
      todo: `mount a disk at ${disk.path} on ${host}`,
    });
  }
  if (filesystems !== undefined && !filesystems.includes(mount.type)) {
    found.push({
      ...common,
      code: 'filesystem_other',
      measured: mount.type,
      wanted: formatAlternatives(filesystems),
      todo: `recreate the file system at ${mount.path} on ${host} as ${filesystems[0]}`,
    });
  }
  if (disk.solid === true && rotates(known, mount)) {
    const wanted = 'an SSD';
    found.push(
      isVirtual(known)
        ? {
            ...common,
            code: 'disk_rotates',
            severity: 'warning',
            measured: `${mount.device}, a virtual disk reported as rotational`,
            wanted,
            todo: 'virtual disks report this regardless of the hardware: check that it is backed by an SSD',
          }
        : {
            ...common,
            code: 'disk_rotates',
            measured: `${mount.device}, a rotational disk`,
            wanted,
            todo: `move ${disk.path} on ${host} to an SSD`,
          },
    );
  }
  return found;
}

function isVirtual(known: MeasuredHost | undefined): boolean {
  const kind = factOf(known, 'virtualisation')?.kind;
  return kind !== undefined && kind !== 'none';
}

/** Whether the disk behind a mount is rotational. Returns false if the device name matches no known disk. */
function rotates(known: MeasuredHost | undefined, { device }: Mount): boolean {
  const name = device.replace(/^\/dev\//, '');
  const disks = factOf(known, 'disks') ?? [];
  const backingDisk = disks
    .filter((disk) => name.startsWith(disk.name))
    .toSorted((a, b) => b.name.length - a.name.length)[0];
  return backingDisk?.rotational === true;
}
