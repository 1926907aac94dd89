import { type Answers, type RawAnswers, refuse } from '@rolecall/roles';
import { KEY } from './paths.ts';

/** Existing Waku nodes on a host. */
export interface Found {
  /** For a node that was set up outside this role: the unit that runs it (`runs`), or its unit file (`file`). */
  readonly runs?: string;
  readonly file?: string;
  /** Checksum of the node key. */
  readonly key?: string;
  /** Whether the role's own node is installed. */
  readonly member: boolean;
}

/** Parses the output of found.sh. */
export function readFound({ stdout }: RawAnswers['command']): Found {
  const field = (name: 'runs' | 'file' | 'key') => {
    const value = new RegExp(`^${name}=(.*)$`, 'm').exec(stdout)?.[1];
    return value === undefined ? {} : { [name]: value };
  };
  return { ...field('runs'), ...field('file'), ...field('key'), member: /^member=yes$/m.test(stdout) };
}

/** Returns instructions for stopping a node permanently. */
function removalHint({ runs, file }: Found): string {
  if (runs?.endsWith('.scope')) return 'stop its container and remove it';
  if (runs === '' && file === undefined) return 'stop that process';
  const stop = `systemctl disable --now ${runs || 'waku'}`;
  return file === undefined ? stop : `${stop}, and delete ${file}`;
}

/**
 * Rejects unmanaged nodes, whose ports would conflict, and duplicate keys, because nodes that share a key interfere
 * with each other.
 * @throws RoleError `bad_params`, with instructions
 */
export function refuseConflictingNodes(answers: Answers<Found> | undefined): void {
  const known = Object.entries(answers ?? {}).flatMap(([host, answer]) =>
    answer.is === 'value' ? [{ host, ...answer.value }] : [],
  );
  for (const found of known) {
    const { host, runs, file, key, member } = found;
    if (runs !== undefined || file !== undefined) {
      refuse(
        `${host} has a Waku node that Rolecall did not set up (${runs || file || 'a process without a unit'}): ${removalHint(found)}. ` +
          `To keep the same node identity, first write its key to ${KEY} as WAKUNODE2_NODEKEY=…`,
      );
    }
    // During a move, both hosts are members and have the key.
    const twin =
      member || key === undefined ? undefined : known.find((other) => other.host !== host && other.key === key);
    if (twin !== undefined) {
      refuse(`${host} still has the key of the node that now runs on ${twin.host}: delete ${KEY} on ${host}`);
    }
  }
}
