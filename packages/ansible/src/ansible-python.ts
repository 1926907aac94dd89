import { accessSync, constants, existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Returns the Python interpreter of the user's Ansible, or undefined if Ansible isn't installed. */
export function ansiblePython(path = process.env.PATH ?? ''): string | undefined {
  for (const dir of path.split(':')) {
    const program = join(dir, 'ansible');
    try {
      accessSync(program, constants.X_OK);
    } catch {
      continue;
    }
    const [, interpreter = '', argument] = /^#![ \t]*(\S+)[ \t]*(\S+)?/.exec(readFileSync(program, 'utf8')) ?? [];
    if (/python[\d.]*$/.test(interpreter)) return interpreter;
    if (interpreter.endsWith('/env') && argument?.startsWith('python')) return argument;
    // pyenv, and pip for long paths, install a shell script instead.
    const sibling = join(dirname(realpathSync(program)), 'python3');
    return existsSync(sibling) ? sibling : 'python3';
  }
  return undefined;
}
