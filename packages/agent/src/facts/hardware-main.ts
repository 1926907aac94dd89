import { setPriority } from 'node:os';
import type { Facts } from '@rolecall/protocol';
import { bios } from 'systeminformation/linux/bios';
import { chassis } from 'systeminformation/linux/chassis';
import { diskLayout } from 'systeminformation/linux/disk-layout';
import { gpu } from 'systeminformation/linux/gpu';
import { system } from 'systeminformation/linux/system';
import { readMemoryModules } from './memory-modules.ts';

/**
 * Entry point of the inventory child process. Gathers the inventory at the lowest priority and prints it as one line of
 * JSON.
 */
export async function printHardware(): Promise<void> {
  setPriority(19);
  process.stdout.write(`${JSON.stringify(await gatherHardware())}\n`);
}

/** Runs the queries sequentially: each one spawns a dozen programs, and nothing waits for the result. */
async function gatherHardware(): Promise<Facts['hardware']> {
  const machine = await system();
  const firmware = await bios();
  return {
    manufacturer: normalize(machine.manufacturer),
    model: normalize(machine.model),
    serial: normalize(machine.serial),
    chassis: normalize((await chassis()).type),
    bios: [firmware.vendor, firmware.version].map(normalize).filter(Boolean).join(' '),
    memoryModules: readMemoryModules()
      .slice(0, 256)
      .map(({ size, type, bank }) => ({
        size,
        type: normalize(type),
        bank: normalize(bank),
      })),
    diskLayout: (await diskLayout()).slice(0, 1024).map(({ device, type, name, size }) => ({
      device: normalize(device),
      type: normalize(type),
      name: normalize(name),
      size: size ?? 0,
    })),
    graphics: (await gpu()).slice(0, 64).map(({ vendor, model }) => `${normalize(vendor)} ${normalize(model)}`.trim()),
  };
}

/** Normalizes a value. The library omits unknown values or replaces them with a dash. */
const normalize = (text: string | null | undefined): string =>
  text === '-' || text === null || text === undefined ? '' : text.trim().slice(0, 1024);
