import { createHash } from 'node:crypto';
import { shellQuote } from '@rolecall/protocol/shell-quote';
import { ResourceError } from '../contract/error.ts';
import type { Host, HostLink } from '../contract/host.ts';
import { UNDO_UNLESS_LINKED } from '../generated/programs.ts';
import { runChecked } from './checked.ts';
import { pause } from './pause.ts';
import { uptimeOf } from './uptime.ts';

/** A change that may cut the host off from its controller, and how to undo it. */
export interface Guarded {
  /** Identifier used in file and unit names on the host, e.g. `firewall-host`. */
  readonly id: string;
  /** Name used in messages, e.g. `firewall`. */
  readonly what: string;
  /** Description of the target state. Used to tell attempts apart after an agent restart. */
  readonly change: string;
  /** Contents of the files that `undo` needs, by file name. Like the timer, they do not survive a reboot. */
  readonly files: Readonly<Record<string, string>>;
  /**
   * Returns the undo command, given the directory that holds `files`. It must be safe to run if nothing has changed.
   */
  readonly undo: (ensureDirectory: string) => readonly string[];
  readonly limitMs: number;
}

/** On tmpfs, so a power loss clears it along with the timer. The change itself has not been persisted at that point. */
const GUARD_DIR = '/run/rolecall-guard';
const TIMEOUT_MS = 60_000;
/** Allowance for the timer's inaccuracy and for the undo command to run. */
const UNDO_SLACK_MS = 30_000;
const POLL_MS = 500;
/** A timestamp later than any connection. Means that the change has not been made yet. */
const NEVER = '99999999999999';

const guardDirectory = ({ id }: Guarded): string => `${GUARD_DIR}/${id}`;
const unitOf = ({ id }: Guarded): string => `rolecall-undo-${id}`;
const changeHash = ({ change }: Guarded): string => createHash('sha256').update(change).digest('hex');

async function put(host: Host, path: string, text: string): Promise<void> {
  await host.writeFile(path, {
    content: new TextEncoder().encode(`${text}\n`),
    owner: 'root',
    group: 'root',
    mode: 0o600,
  });
}

async function ensureDirectory(host: Host, path: string): Promise<void> {
  if ((await host.stat(path)) === undefined)
    await host.makeDirectory(path, { owner: 'root', group: 'root', mode: 0o700 });
}

const wasUndone = async (host: Host, guarded: Guarded): Promise<boolean> =>
  (await host.stat(`${guardDirectory(guarded)}/undone`)) !== undefined;

/** Stops the undo timer and deletes its files. */
export async function disarm(host: Host, guarded: Guarded): Promise<void> {
  const directory = guardDirectory(guarded);
  if ((await host.stat(directory)) === undefined) return;
  await stop(host, guarded);
  for (const name of ['undone', 'armed', 'change', 'undo.sh', ...Object.keys(guarded.files)]) {
    if ((await host.stat(`${directory}/${name}`)) !== undefined) await host.removeEntry(`${directory}/${name}`);
  }
  await host.removeEntry(directory);
}

/** Stops the undo timer and service. A unit that does not exist counts as stopped. */
const stop = (host: Host, guarded: Guarded): Promise<unknown> =>
  host.run({
    argv: ['systemctl', 'stop', `${unitOf(guarded)}.timer`, `${unitOf(guarded)}.service`],
    timeoutMs: TIMEOUT_MS,
  });

async function arm(host: Host, guarded: Guarded, link: HostLink): Promise<void> {
  const directory = guardDirectory(guarded);
  await ensureDirectory(host, GUARD_DIR);
  await ensureDirectory(host, directory);
  for (const [name, text] of Object.entries(guarded.files)) await put(host, `${directory}/${name}`, text);
  await put(host, `${directory}/change`, changeHash(guarded));
  // A daemon-reload corrupts a transient unit whose command line has line breaks or dollar signs, so use a file.
  const args = [directory, link.witness, ...guarded.undo(directory)];
  await put(host, `${directory}/undo.sh`, `set -- ${args.map(shellQuote).join(' ')}\n${UNDO_UNLESS_LINKED}`);
  await put(host, `${directory}/armed`, NEVER);
  const timer = [
    'systemd-run',
    '--quiet',
    '--collect',
    `--unit=${unitOf(guarded)}`,
    '--timer-property=AccuracySec=100ms',
  ];
  // RHEL confines the programs that a unit's shell starts. Those that `env` starts stay unconfined.
  const launcher = (await host.stat('/sys/fs/selinux/enforce')) === undefined ? [] : ['/usr/bin/env'];
  const script = [...launcher, 'sh', `${directory}/undo.sh`];
  const argv = [...timer, `--on-active=${guarded.limitMs}ms`, '--', ...script];
  await runChecked(host, `the ${guarded.what} was not changed: failed to set up the automatic undo`, {
    argv,
    timeoutMs: TIMEOUT_MS,
  });
}

/**
 * Throws if an earlier attempt at the same change was undone. The agent may have died while waiting, so its successor
 * reports the outcome, once.
 */
async function throwIfUndone(host: Host, guarded: Guarded): Promise<void> {
  const mark = `${guardDirectory(guarded)}/change`;
  const isSame =
    (await wasUndone(host, guarded)) &&
    (await host.stat(mark)) !== undefined &&
    new TextDecoder().decode(await host.readFile(mark)).trim() === changeHash(guarded);
  await disarm(host, guarded);
  if (isSame) throw undoneError(guarded);
}

const undoneError = ({ what, limitMs }: Guarded): ResourceError =>
  new ResourceError('undone', `${what} undone: the agent could not reach the controller`, {
    hint: `The previous state was restored, because the agent did not reconnect within ${Math.round(limitMs / 1000)} s. Allow the agent to reach its controller and its name server, then apply again.`,
  });

/**
 * Makes a change that may cut the host off. If the agent cannot open a new connection to the controller within
 * `limitMs`, a systemd timer undoes the change independently of the agent, and this function throws. If the host has no
 * controller connection to lose, the change is made without a guard.
 */
export async function changeGuarded(host: Host, guarded: Guarded, change: () => Promise<void>): Promise<void> {
  const { link } = host;
  if (link === undefined) return change();
  await throwIfUndone(host, guarded);
  await arm(host, guarded, link);
  const started = await uptimeOf(host);
  try {
    await change();
  } catch (error) {
    // The change may have been partially applied.
    await host.run({ argv: guarded.undo(guardDirectory(guarded)), timeoutMs: TIMEOUT_MS });
    await disarm(host, guarded);
    throw error;
  }
  const changed = await uptimeOf(host);
  await put(host, `${guardDirectory(guarded)}/armed`, String(changed));
  const reconnected = await link.reconnect(Math.max(1_000, guarded.limitMs - (changed - started) * 10));
  if (reconnected) await stop(host, guarded);
  else await waitForUndo(host, guarded);
  const reverted = await wasUndone(host, guarded);
  await disarm(host, guarded);
  if (reverted) throw undoneError(guarded);
}

async function waitForUndo(host: Host, guarded: Guarded): Promise<void> {
  for (let waited = 0; waited < guarded.limitMs + UNDO_SLACK_MS; waited += POLL_MS) {
    if (await wasUndone(host, guarded)) return;
    await pause(host, POLL_MS);
  }
  throw new ResourceError('not_undone', `the ${guarded.what} cuts off the agent, and could not be undone.`, {
    hint: `See "journalctl -u ${unitOf(guarded)}" on the host.`,
  });
}
