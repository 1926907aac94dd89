import { readFileSync } from 'node:fs';
import type { CommandEvent, HostName, Input } from '@rolecall/protocol';

/** Allows for a slow connection and many repositories. */
const REFRESH_MS = 600_000;

/** Returns the command that refreshes the package lists of the matching hosts. */
export const refreshListsCommand = (where: string): Input<'command.run'> => ({
  where,
  argv: ['sh', '-c', readFileSync(new URL('./refresh-lists.sh', import.meta.url), 'utf8'), 'refresh-lists'],
  tty: false,
  timeoutMs: REFRESH_MS,
});

/** Number of trailing output characters to keep per host. Only the last line is shown. */
const TAIL_LENGTH = 2_000;

/** Returns the hosts on which that command failed. They keep their old lists. */
export async function refreshFailures(
  events: AsyncIterable<CommandEvent>,
): Promise<{ readonly host: HostName; readonly reason: string }[]> {
  const failed = [];
  const outputs = new Map<HostName, string>();
  for await (const event of events) {
    const { host } = event;
    const output = outputs.get(host) ?? '';
    if (event.is === 'output') outputs.set(host, `${output}${Buffer.from(event.bytes, 'base64')}`.slice(-TAIL_LENGTH));
    if (event.is === 'ended' && event.exitCode !== 0)
      failed.push({ host, reason: output.trim().split('\n').at(-1) || 'the package manager did not finish' });
  }
  return failed;
}
