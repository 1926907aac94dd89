import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the README's commands from an Ansible project to a first plan, without their comments. */
export function readmeCommands(): readonly string[] {
  const readme = readFileSync(join(import.meta.dirname, '../../README.md'), 'utf8');
  const block = /## Start from an Ansible project.*?```sh\n(.*?)\n```/s.exec(readme)?.[1] ?? '';
  return block.split('\n').map((line) => line.replace(/\s+#.*/, ''));
}
