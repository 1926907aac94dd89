import { inProgress, type RawAnswers, type Until } from '@rolecall/roles';
import type { Bucket, Policy } from './params.ts';
import { NO_CERTIFICATES } from './paths.ts';

type CommandOutput = RawAnswers['command'];
/** True if a check passes, or else the reason. */
type Judged = boolean | string;

/** Parses the last line of `mc --json` output. Returns undefined if it is not valid JSON. */
function read(answer: CommandOutput): Readonly<Record<string, unknown>> | undefined {
  try {
    return JSON.parse(answer.stdout.trim().split('\n').at(-1) ?? '') as Record<string, unknown>;
  } catch {
    return undefined;
  }
}

const readGood = (answer: CommandOutput) => (answer.exitCode === 0 ? read(answer) : undefined);

/** Returns `reason`, unless mc did not reach the server. */
const unlessUnreachable = ({ stdout, stderr }: CommandOutput, reason: string): string =>
  /dial tcp|connection re|x509:|NotInitialized/.test(stdout + stderr) ? 'MinIO could not be queried' : reason;

/** A pool as described in a member's configuration: its drive endpoints and erasure set size. */
export interface ConfiguredPool {
  readonly endpoints: readonly string[];
  readonly setSize: number;
  /** Set for `tls: false`, which a single host's endpoints do not show. */
  readonly isPlainHttp?: boolean;
}

/** Parses pools.yaml. Returns undefined if it has no pools. */
export function readPools({ content }: RawAnswers['file']): readonly ConfiguredPool[] | undefined {
  const parts = content.split(/^ {2}- args:$/m).slice(1);
  if (parts.length === 0) return undefined;
  return parts.map((part) => ({
    endpoints: [...part.matchAll(/^ {6}- "([^"]+)"$/gm)].map(([, endpoint]) => endpoint ?? ''),
    setSize: Number(/^ {4}set-drive-count: (\d+)$/m.exec(part)?.[1] ?? 1),
    ...(content.includes(NO_CERTIFICATES) && { isPlainHttp: true }),
  }));
}

/** Parses `drives deployments`: for each drive its deployment ID, `blank` or `unreadable`. */
export const readDeployments = ({ exitCode, stdout }: CommandOutput): readonly string[] | undefined =>
  exitCode === 0 ? stdout.trim().split('\n') : undefined;

/** Checks from the output of `mc ping` that the local server responds. */
export function isAlive(answer: CommandOutput): Judged {
  // Since 2025-08-13, a summary follows the result.
  const servers = answer.stdout
    .split('\n')
    .map((stdout) => readGood({ ...answer, stdout })?.servers)
    .findLast(Array.isArray);
  if (!Array.isArray(servers) || servers.length === 0) return 'MinIO could not be queried';
  const [first] = servers as readonly { readonly error?: string }[];
  return first?.error === undefined || first.error === '' || first.error;
}

const MAX_LISTED = 3;

/**
 * Checks from the output of `minio-member whole` that all servers and drives are online. A healing drive counts as
 * online.
 */
export function isWhole({ exitCode, stdout, stderr }: CommandOutput, servers: number, drives: number): Judged {
  if (exitCode !== 0) return lastLine(stderr);
  const lines = stdout.split('\n').map((line) => line.split(' '));
  const offline = lines.filter(([kind, state]) => kind === 'server' && state !== 'online');
  if (offline.length > 0) return `servers not responding: ${namesOf(offline)}`;
  const found = lines.filter(([kind]) => kind === 'server').length;
  if (found < servers) return `${found} of ${servers} servers are online`;
  const bad = lines.filter(([kind, state]) => kind === 'drive' && state !== 'ok');
  if (bad.length > 0)
    return bad
      .slice(0, MAX_LISTED)
      .map(([, state, address]) => `${address} is ${state}`)
      .join(', ');
  const good = lines.filter(([kind]) => kind === 'drive').length;
  return good >= drives || `${good} of ${drives} drives are online`;
}

/** Formats a drive's healing progress. The total is unknown until MinIO has counted the objects once. */
function healingProgress(lines: readonly (readonly string[])[], drive: string): string {
  const [, healed = 0, , total = 0] = lines.find(([kind, , address]) => kind === 'part' && address === drive) ?? [];
  if (Number(total) > 0) return `${Math.min(99, Math.floor((100 * Number(healed)) / Number(total)))} %`;
  return `${Number(Number(healed).toPrecision(2))} objects`;
}

/** Checks from the output of `minio-member whole` that no drive is healing, and reports progress otherwise. */
export function areHealed({ exitCode, stdout, stderr }: CommandOutput): ReturnType<Until<CommandOutput>> {
  if (exitCode !== 0) return lastLine(stderr);
  const lines = stdout.split('\n').map((line) => line.split(' '));
  const open = lines.filter(([kind, , , healing]) => kind === 'drive' && healing === 'healing');
  if (open.length === 0) return lines.some(([kind]) => kind === 'drive') || 'no drives were reported';
  const why = open
    .slice(0, MAX_LISTED)
    .map(([, , address = '']) => `${address} is being healed (${healingProgress(lines, address)})`)
    .join(', ');
  // A drive's progress disappears once it is healed, so healed drives are weighted to keep the total increasing.
  const healedDrives = lines.filter(([kind]) => kind === 'drive').length - open.length;
  const healed = lines.reduce((sum, [kind, objects]) => sum + (kind === 'part' ? Number(objects) : 0), 0);
  return inProgress(why, healedDrives * 1e12 + healed);
}

/** Checks that `host` is offline, from the output of `minio-member whole` on another member. */
export function isLost(host: string, { exitCode, stdout, stderr }: CommandOutput): Judged {
  if (exitCode !== 0) return lastLine(stderr);
  const server = stdout
    .split('\n')
    .find((line) => line.startsWith('server ') && line.split(' ')[2]?.split(':')[0] === host);
  if (server === undefined) return 'the cluster does not list this server';
  return (
    server.split(' ')[1] !== 'online' ||
    'it is still responding: if only its drives were lost, mount empty ones in their place and apply'
  );
}

/** Evaluates a yes-or-no task of `minio-member`. */
export const succeededOrReason = ({ exitCode, stderr }: CommandOutput): Judged => exitCode === 0 || lastLine(stderr);

const lastLine = (stderr: string): string => stderr.trim().split('\n').at(-1) || 'MinIO could not be queried';

const namesOf = (lines: readonly (readonly string[])[]): string =>
  lines
    .slice(0, MAX_LISTED)
    .map(([, , address]) => address)
    .join(', ');

/** MinIO's names for the anonymous access policies. */
const ANONYMOUS = { none: 'none', download: 'readonly', upload: 'writeonly', public: 'readwrite' } as const;

/** Checks from the output of `mc stat` that a bucket exists with the desired settings. */
export function bucketIs({ name, versioning, anonymous }: Bucket, answer: CommandOutput): Judged {
  const found = readGood(answer) as
    | { readonly Versioning?: { readonly status?: string }; readonly Policy?: { readonly type?: string } }
    | undefined;
  if (found === undefined) return unlessUnreachable(answer, `bucket ${name} does not exist`);
  const isVersioned = found.Versioning?.status === 'Enabled';
  if (versioning !== undefined && versioning !== isVersioned)
    return `versioning is ${isVersioned ? 'enabled' : 'not enabled'}`;
  const access = found.Policy?.type ?? 'none';
  return anonymous === undefined || access === ANONYMOUS[anonymous] || `its anonymous access is ${access}`;
}

/** Normalizes a policy for comparison: scalars become lists, lists are sorted, and empty parts are dropped. */
function canonical(value: unknown): unknown {
  if (value === null || value === undefined || value === '') return undefined;
  if (Array.isArray(value)) {
    const parts = value.flatMap(canonical).filter((part) => part !== undefined);
    const unique = new Map(parts.map((part) => [JSON.stringify(part), part]));
    return unique.size === 0 ? undefined : [...unique.keys()].sort().map((key) => unique.get(key));
  }
  if (typeof value === 'object') {
    const entries = Object.entries(value)
      .map(([key, part]) => [key, canonical(part)] as const)
      .filter(([, part]) => part !== undefined)
      .sort(([left], [right]) => (left < right ? -1 : 1));
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  }
  return [String(value)];
}

/** Checks from the output of `mc admin policy info` that a policy exists with the desired content. */
export function policyIs(name: string, desired: Policy, answer: CommandOutput): Judged {
  const info = readGood(answer)?.policyInfo as { readonly Policy?: unknown } | undefined;
  if (info?.Policy === undefined) return unlessUnreachable(answer, `policy ${name} does not exist`);
  const [actual, expected] = [info.Policy, desired].map((policy) => JSON.stringify(canonical(policy)));
  return actual === expected || 'the policy differs from the one in the site';
}

/** Checks from the output of `mc ls` that a user can log in. "Access Denied" also proves that the password is valid. */
export function logsIn(name: string, answer: CommandOutput): Judged {
  if (answer.exitCode === 0 || /"(?:Code|code)":"AccessDenied"|Access Denied/.test(answer.stdout + answer.stderr))
    return true;
  return unlessUnreachable(answer, `${name} cannot log in with its password`);
}

/** Checks from the output of `mc admin user info` that a user has exactly these policies. */
export function isGranted(desired: readonly string[], answer: CommandOutput): Judged {
  const found = readGood(answer);
  if (found === undefined) return unlessUnreachable(answer, 'the user does not exist');
  const has = `${found.policyName ?? ''}`.split(',').filter((name) => name !== '');
  const same = [...has].sort().join() === [...new Set(desired)].sort().join();
  return same || `it has ${has.length === 0 ? 'no policies' : has.join(', ')}`;
}
