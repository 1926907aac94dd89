import type { Command, Completed, Unpacking } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';

/** The agent's own command line. */
export type AgentArgv = readonly [runtime: string, bundle: string];

/** The unpacker's error, printed as JSON on the last line of stderr. */
export interface ArtifactFault {
  readonly code: ResourceError['code'];
  readonly message: string;
  readonly hint?: string | undefined;
}

/** Time allowed on top of the download, for unpacking and syncing a large tree on a slow disk. */
const UNPACK_MS = 1_800_000;

/**
 * Unpacks an artifact by running the agent's own program in a separate unit, so that it survives the agent and frees
 * its memory on exit. The request is passed on stdin because it may contain secrets.
 */
export async function unpack(
  artifact: Unpacking,
  agent: AgentArgv,
  run: (command: Command) => Promise<Completed>,
): Promise<void> {
  const settings = process.env.ROLECALL_SETTINGS;
  const completed = await run({
    argv: [...agent, 'artifact'],
    input: JSON.stringify(artifact),
    timeoutMs: artifact.timeoutMs + UNPACK_MS,
    ...(settings === undefined ? {} : { environment: { ROLECALL_SETTINGS: settings } }),
  });
  if (completed.exitCode === 0) return;
  const { code, message, hint } = parseError(completed);
  throw new ResourceError(code, `${artifact.folder}: ${message}`, { hint });
}

function parseError({ stderr, signal, timedOut }: Completed): ArtifactFault {
  try {
    return JSON.parse(stderr.trimEnd().split('\n').at(-1) ?? '');
  } catch {
    const how = timedOut ? 'timed out' : `exited unexpectedly (${signal ?? 'no signal'})`;
    return { code: 'artifact_failed', message: `the unpacking process ${how}: ${stderr.slice(-500)}` };
  }
}
