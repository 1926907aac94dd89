import { existsSync } from 'node:fs';
import {
  BOOT_TIMEOUT_MS,
  bootFailure,
  filesOf,
  type HostPlace,
  hasBooted,
  leaderOf,
  saveLeader,
  startContainer,
  startDetached,
  waitUntilUp,
} from '@rolecall/lab';
import { bridgeOf } from '../network/names.ts';
import { addressOfHost } from '../network/subnet.ts';
import { guestTimeout } from '../vm/accelerator.ts';
import { vmFile } from '../vm/disks.ts';
import { callHost } from '../vm/exec.ts';
import { prepareVm } from '../vm/qemu.ts';
import { execInside } from './exec.ts';
import { killHost } from './halt.ts';
import { sharedMounts } from './shared.ts';

export interface BootOptions {
  /** Waits only for this unit, because another one may hold up the boot. Virtual machines always wait for all. */
  readonly untilActive?: string;
}

/** Boots the host unless it is running. Resolves once systemd has finished starting and the host has its address. */
export async function bootHost(host: HostPlace, { untilActive }: BootOptions = {}): Promise<void> {
  // A virtual machine that is running may be in the middle of a reboot.
  if (leaderOf(host)) return host.vm ? waitForVm(host) : undefined;
  // Clean up after a shutdown or reboot from inside the host. systemd-nspawn may still be exiting.
  await killHost(host);
  if (host.vm) return startVm(host);
  await startContainer(host, { bridge: bridgeOf(host.lab), options: sharedMounts(host.lab) });
  await waitUntilUp(host, () =>
    untilActive === undefined
      ? hasBooted((argv) => execInside(host, argv), addressOfHost(host))
      : isActive(host, untilActive),
  );
}

const isActive = (host: HostPlace, unit: string): Promise<boolean> =>
  execInside(host, ['systemctl', 'is-active', '--quiet', unit]).then(
    ({ exitCode }) => exitCode === 0,
    () => false,
  );

async function startVm(host: HostPlace): Promise<void> {
  const supervisor = startDetached(host, await prepareVm(host), filesOf(host).console);
  if (supervisor === undefined) throw bootFailure(host, 'ended');
  saveLeader(host, supervisor);
  await waitForVm(host);
}

function waitForVm(host: HostPlace): Promise<void> {
  // Polling would slow down an emulated guest.
  const isUp = async () =>
    (await respondsToPing(host)) && hasBooted((argv) => execInside(host, argv), addressOfHost(host), ['--wait']);
  const serial = vmFile(host, 'serial.log');
  const log = () => (existsSync(serial) && leaderOf(host) ? serial : undefined);
  return waitUntilUp(host, isUp, guestTimeout(BOOT_TIMEOUT_MS), log);
}

/** A request that is sent before the guest agent has started may be lost, so each attempt is short. */
const respondsToPing = (host: HostPlace): Promise<boolean> =>
  callHost(host, { execute: 'guest-ping' }, 10_000).then(
    () => true,
    () => false,
  );
