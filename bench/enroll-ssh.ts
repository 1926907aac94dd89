import { startSshInventory } from '../test/fleet/harness/ssh-inventory.ts';
import type { CommandResult } from '../test/lab/machine/command.ts';
import { optionsOf } from './options.ts';

const USAGE = `npm run bench:enroll -- [--hosts N]

Run as root. Compares "controller enroll --ssh" with the first "ansible -m ping" on the same new hosts. Half of them are
behind a jump host, and every third needs a sudo password.
  --hosts N    the number of hosts (default 20)`;

const { hosts } = optionsOf(USAGE, {
  hosts: { type: 'string', default: '20' },
  help: { type: 'boolean', default: false },
});

async function secondsOf(command: () => Promise<CommandResult>): Promise<number> {
  const started = performance.now();
  const { exitCode, stdout, stderr } = await command();
  if (exitCode !== 0) throw new Error(`${stdout}${stderr}`);
  return (performance.now() - started) / 1_000;
}

await using inventory = await startSshInventory(Number(hosts));
const ping = await secondsOf(() => inventory.ansible('all', '-i', 'hosts.ini', '-m', 'ping'));
const enroll = await secondsOf(() => inventory.controller('enroll', '--ssh', '-i', 'hosts.ini'));
console.log(`ansible -m ping: ${ping.toFixed(1)} s`);
console.log(`enroll --ssh: ${enroll.toFixed(1)} s (${(enroll / ping).toFixed(1)} times as long)`);
