import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** Streams the content of an xz file. Damage may only show at the end, so read all of it. `name` is for errors. */
export async function* decompressXz(path: string, name: string): AsyncGenerator<Uint8Array, void> {
  const failure = (reason: string, hint: string) =>
    new ControllerError('usage', `cannot decompress ${name}: ${reason}`, { hint });
  const xz = spawn('xz', ['--decompress', '--stdout', '--', path], { stdio: ['ignore', 'pipe', 'pipe'] });
  await once(xz, 'spawn').catch(({ message }: Error) => {
    throw failure(message, 'install xz, which Debian and Ubuntu have in the package xz-utils, and Homebrew in xz');
  });
  const ended = Promise.all([once(xz, 'close'), text(xz.stderr)]);
  try {
    yield* xz.stdout;
    const [[code, signal], stderr] = await ended;
    if (code !== 0) throw failure(stderr.trim() || `xz ended with ${code ?? signal}`, 'download the archive again');
  } finally {
    xz.kill();
  }
}
