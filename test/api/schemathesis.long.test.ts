import { join } from 'node:path';
import { ROOT } from '../runner/files.ts';
import { installFromCondaForge, installFromPypi, outputOf } from './tools.ts';

const TIMEOUT_MS = 2_400_000;

test(
  'Schemathesis finds no server error, and no response that contradicts the document',
  async () => {
    const bwrap = join(installFromCondaForge('bubblewrap', '0.11.1'), 'bwrap');
    const programs = installFromPypi('schemathesis', '4.32.5');
    const prefix = (await outputOf([join(programs, 'python'), '-c', 'import sys; print(sys.base_prefix)'])).trim();
    // The fuzzer is an admin, who can make the controller run git on any URL. The sandbox therefore has no network,
    // privileges or /usr/bin, and only its own /tmp is writable.
    const readable = ['/lib', '/lib64', '/usr/lib', '/usr/lib64', join(prefix, 'lib'), process.execPath, ROOT];
    const sandbox = [
      ...[bwrap, '--unshare-all', '--unshare-user', '--uid', '65534', '--gid', '65534', '--cap-drop', 'ALL'],
      ...['--die-with-parent', '--new-session', '--proc', '/proc', '--dev', '/dev', '--tmpfs', '/tmp'],
      ...readable.flatMap((path) => ['--ro-bind-try', path, path]),
      ...['--remount-ro', '/', '--chdir', '/tmp'],
    ];
    const argv = [process.execPath, join(import.meta.dirname, 'fuzz.ts'), join(programs, 'schemathesis')];
    const env = { HOME: '/tmp', FUZZ_SEED: process.env.FUZZ_SEED, FUZZ_EXAMPLES: process.env.FUZZ_EXAMPLES };
    const output = await outputOf([...sandbox, ...argv], { env, timeout: TIMEOUT_MS });
    process.stderr.write(output);
    expect(output).toContain('no problems');
  },
  TIMEOUT_MS,
);
