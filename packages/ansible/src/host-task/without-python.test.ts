import type { Host } from '@rolecall/roles/provider';
import type { Dict } from '../jinja/values.ts';
import { runWithoutPython } from './without-python.ts';

/** Has only the file /there, and prints the command instead of running it. */
const host = {
  stat: async (path: string) => (path === '/there' ? {} : undefined),
  run: async ({ argv }: { argv: readonly string[] }) => ({ exitCode: 0, stdout: `${argv.join('|')}\n`, stderr: '' }),
} as unknown as Host;

const REQUEST = { module: 'command', environment: {}, user: undefined, file: undefined, noLog: false, timeoutMs: 1000 };

test.each<[Dict, string | undefined]>([
  [{ _raw_params: 'echo "a b"', creates: '/missing' }, 'echo|a b'],
  [{ _raw_params: 'echo $A', _uses_shell: true }, '/bin/sh|-c|echo $A'],
  [{ _raw_params: 'make', creates: '/there' }, 'skipped, since /there exists'],
  [{ _raw_params: 'make', removes: '/missing' }, 'skipped, since /missing does not exist'],
  [{ _raw_params: 'make', creates: '/th*' }, undefined],
  [{ _raw_params: 'echo $A' }, undefined],
  [{ _raw_params: 'cat', stdin: 'a' }, undefined],
])('without Python, the command %j prints %s', async (args, stdout) => {
  expect((await runWithoutPython(host, { ...REQUEST, args }, () => {}))?.stdout).toBe(stdout);
});
