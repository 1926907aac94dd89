/** A problem with one host, which does not stop the others. The message is one line with the cause and the fix. */
export class HostFailure extends Error {
  readonly outcome: 'failed' | 'unreachable';

  constructor(message: string, outcome: HostFailure['outcome'] = 'failed') {
    super(message);
    this.outcome = outcome;
  }
}

const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

/** Explains why `ssh` could not log in. With a jump host, the cause comes before the last line of stderr. */
export function connectionFailure(stderr: string): HostFailure {
  const lines = linesOf(stderr);
  const find = (pattern: RegExp) => lines.find((line) => pattern.test(line))?.replace(/\.$/, '');
  const changed = /Host key for (\S+) has changed/.exec(stderr)?.[1];
  if (changed !== undefined || stderr.includes('REMOTE HOST IDENTIFICATION HAS CHANGED')) {
    const fix = `if the host was rebuilt, ${changed === undefined ? 'remove its key from known_hosts' : `run: ssh-keygen -R '${changed}'`}`;
    return new HostFailure(`the SSH host key has changed; ${fix}`);
  }
  if (find(/Host key verification failed/) !== undefined)
    return new HostFailure('unknown SSH host key; connect once with ssh, or add --accept-new-host-keys');
  const denied = find(/Permission denied \(|Too many authentication failures/);
  if (denied !== undefined)
    return new HostFailure(`SSH login failed: ${denied}; check the user, and the key or password`);
  const network = find(/Could not resolve|connect to host|open failed|timed out|Connection (closed|reset)/);
  if (network !== undefined) return new HostFailure(network.replace(/^ssh: /, ''), 'unreachable');
  return new HostFailure(`ssh failed: ${lines.at(-1) ?? 'the login did not start a shell'}`);
}

/** Explains why a script failed, from the last lines that it printed to stderr. */
export function scriptFailure(stderr: string, exitCode: number | null): HostFailure {
  // A tunnelled agent logs to stderr, with syslog levels. Only its errors can be the cause.
  const lines = linesOf(stderr).filter((line) => !/^(Warning: Permanently added|<[4-7]>)/.test(line));
  if (exitCode === null) return new HostFailure('the SSH connection was killed', 'unreachable');
  if (exitCode === 255)
    return new HostFailure(`the SSH connection was lost: ${lines.at(-1) ?? 'no reason'}`, 'unreachable');
  const last = lines.at(-1) ?? `the script exited with code ${exitCode}`;
  // Our scripts explain their own failures, but only curl knows why a download failed.
  if (last.startsWith('rolecall: ')) {
    const curl = last.includes('download') ? lines.findLast((line) => line.startsWith('curl: ')) : undefined;
    return new HostFailure(`${last.slice('rolecall: '.length)}${curl === undefined ? '' : ` (${curl})`}`);
  }
  return new HostFailure(lines.slice(-2).join('; ') || last);
}
