import { setTimeout as sleep } from 'node:timers/promises';
import { longTest } from '../harness/commands.ts';
import { enrol, out, startFleet, until } from '../harness/fleet.ts';

/** Returns the value of a `name: value` line. */
const field = (text: string, name: string): string =>
  text
    .split('\n')
    .find((line) => line.trim().startsWith(`${name}:`))
    ?.replace(/^.*?:\s*/, '') ?? '';

longTest("a virtual machine's hardware facts agree with lscpu, lsblk and dmidecode", async () => {
  await using fleet = await startFleet({ hosts: [], vm: true });
  await fleet.lab.addHosts(['vm-1'], { vm: true, cachedPackages: ['dmidecode'] });
  const run = async (...argv: string[]) => (await out(fleet.host('vm-1'), ...argv)).trim();
  await run('apt-get', 'install', '-qy', 'dmidecode');
  await enrol(fleet.controller, fleet.host('vm-1'));
  const read = async () => JSON.parse((await fleet.cli(['facts', 'vm-1'])).stdout);
  await until(
    'the hardware is known',
    async () => {
      // Polling faster would starve an emulated processor.
      await sleep(10_000);
      return 'bios' in (await read()).hardware;
    },
    900_000,
  );
  const { cpu, disks, hardware, mem } = await read();

  const lscpu = await run('lscpu');
  expect(cpu).toEqual({
    model: field(lscpu, 'Model name'),
    count: Number(field(lscpu, 'CPU(s)')),
    sockets: Number(field(lscpu, 'Socket(s)')),
    flags: field(lscpu, 'Flags').split(' ').sort(),
  });

  const devices: { name: string; size: number; rota: boolean; serial: string }[] = JSON.parse(
    await run('lsblk', '--json', '--bytes', '--nodeps', '--output', 'NAME,SIZE,ROTA,SERIAL'),
  ).blockdevices;
  expect(devices.length).toBeGreaterThan(4);
  expect(disks).toMatchObject(devices.map(({ rota, ...disk }) => ({ ...disk, rotational: rota })));
  const layout: { device: string; size: number }[] = hardware.diskLayout;
  expect(layout.map(({ device, size }) => `${device} ${size}`).sort()).toEqual(
    devices.map(({ name, size }) => `/dev/${name} ${size}`),
  );

  const dmi = (keyword: string) => run('dmidecode', '--string', keyword);
  const module = await run('dmidecode', '--type', '17');
  const size = Number(await run('numfmt', '--from=iec', field(module, 'Size').replace(/ (.)i?B/, '$1')));
  expect(hardware).toMatchObject({
    manufacturer: await dmi('system-manufacturer'),
    model: await dmi('system-product-name'),
    serial: (await dmi('system-serial-number')).replace('Not Specified', ''),
    chassis: await dmi('chassis-type'),
    bios: `${await dmi('bios-vendor')} ${await dmi('bios-version')}`,
    memoryModules: [{ size, type: field(module, 'Type') }],
  });
  expect(mem.total).toBe(Number.parseInt(field(await run('free', '--bytes'), 'Mem'), 10));
});
