import { basename } from 'node:path';
import type { Facts } from '@rolecall/protocol';
import { truncateFact } from './group.ts';
import { linkAt } from './network-paths.ts';
import { at, type FactSource, listIfAny, readAttribute, readPairs, readText } from './source.ts';

/** Devices backed by other disks, files or memory, and drives with removable media. */
const NOT_A_DISK = /^(loop|ram|zram|dm-|nbd|sr|fd)\d/;

/**
 * The kernel always reports sizes in 512-byte sectors, regardless of the device (Documentation/ABI/stable/sysfs-block).
 */
const SECTOR_BYTES = 512;

const BY_ID = '/dev/disk/by-id';

/** Lists block devices with a nonzero size, including RAID arrays (`md`). */
export function readDisks(source: FactSource): Facts['disks'] {
  const links = Map.groupBy(listIfAny(source, BY_ID), (id) => basename(linkAt(at(source, `${BY_ID}/${id}`)) ?? ''));
  return listIfAny(source, '/sys/block')
    .filter((name) => !NOT_A_DISK.test(name))
    .map((name) => ({
      name,
      size: Number(readText(source, `/sys/block/${name}/size`)) * SECTOR_BYTES,
      rotational: readAttribute(source, `/sys/block/${name}/queue/rotational`) === '1',
      model: readAttribute(source, `/sys/block/${name}/device/model`) ?? '',
      serial: serialOf(source, name),
      ids: (links.get(name) ?? []).slice(0, 16).map((id) => `${BY_ID}/${id}`),
    }))
    .filter((disk) => disk.size > 0)
    .slice(0, 1024);
}

/** virtio and NVMe disks have their serial number in /sys. For SCSI and SATA disks, it comes from udev. */
function serialOf(source: FactSource, name: string): string | null {
  const attribute = (key: string) => readAttribute(source, `/sys/block/${name}/${key}`);
  const udev = readPairs(readAttribute(source, `/run/udev/data/b${attribute('dev')}`) ?? '', '=');
  const serial =
    attribute('serial') || attribute('device/serial') || udev.get('E:ID_SCSI_SERIAL') || udev.get('E:ID_SERIAL_SHORT');
  return serial ? truncateFact(serial) : null;
}

/** Removes the fields that older controllers reject. */
export const withoutDiskIds = (facts: Facts): Facts =>
  Array.isArray(facts.disks)
    ? { ...facts, disks: facts.disks.map(({ serial: _serial, ids: _ids, ...disk }) => disk) }
    : facts;

/** Adds the disks missing from the hardware inventory, such as ZFS volumes and those attached after boot. */
export function withAllDisks(hardware: Facts['hardware'], disks: Facts['disks']): Facts['hardware'] {
  if ('unknown' in hardware || 'unknown' in disks) return hardware;
  const missing = disks
    .filter(({ name }) => !/^md/.test(name) && !hardware.diskLayout.some(({ device }) => device === `/dev/${name}`))
    .map(({ name, rotational, model, size }) => ({
      device: `/dev/${name}`,
      type: rotational ? 'HD' : 'SSD',
      name: model,
      size,
    }));
  return { ...hardware, diskLayout: [...hardware.diskLayout, ...missing].slice(0, 1024) };
}
