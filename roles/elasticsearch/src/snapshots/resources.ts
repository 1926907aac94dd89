import {
  act,
  ask,
  assert,
  check,
  command,
  type Declared,
  directory,
  type Host,
  type RawAnswers,
  refuse,
  type Secret,
  shellScript,
} from '@rolecall/roles';
import { snapshotProgram } from '../host-programs.ts';
import type { Params } from '../params.ts';
import { ACCOUNT, CONFIG } from '../paths.ts';
import { seriesOf, titleOf } from '../series.ts';
import type { SnapshotParams } from './params.ts';
import { snapshotTask } from './program.ts';

const S3_PROGRAM = shellScript(new URL('./s3.sh', import.meta.url));
const TRUST_STORE = `${CONFIG}/s3-trust.jks`;

/** Options for a query of the snapshot program, which makes several requests. */
export const QUERY = { group: ACCOUNT, timeoutMs: 50_000 } as const;

export const successOrReason = ({ exitCode, stderr }: RawAnswers['command']): true | string =>
  exitCode === 0 || stderr.trim() || `${snapshotProgram.path} exited with code ${exitCode}`;

/** Rejects repositories that cannot work on these hosts. */
export function checkRepositories(
  peers: readonly Host[],
  { snapshots: { repositories }, server, plugins }: Params,
): void {
  const series = seriesOf(server);
  const bucket = Object.keys(repositories).find((name) => repositories[name]?.type === 's3');
  if (bucket !== undefined && !series.includesS3 && plugins['repository-s3'] === undefined)
    refuse(`${titleOf(series)} needs a plugin for the S3 repository ${bucket}: add repository-s3 to plugins`);
  const local = Object.keys(repositories).filter((name) => repositories[name]?.type === 'local');
  if (local.length > 1) refuse(`only one repository can have the type 'local', but ${local.join(' and ')} do`);
  if (local.length === 0 || peers.length === 1) return;
  refuse(
    `the repository ${local.join()} is a local directory, but a cluster can only take snapshots into storage that all nodes share: use the type 'fs' on a shared file system, or 's3'`,
  );
}

/** Must precede the server's settings, because it does not start if a directory in `path.repo` is missing. */
export const repositoryDirectories = ({ repositories }: SnapshotParams): readonly Declared[] =>
  Object.entries(repositories).flatMap(([name, declared]): readonly Declared[] => {
    if (declared.type === 's3') return [];
    if (declared.type === 'local') return [directory(declared.location, { group: ACCOUNT, mode: 0o770 })];
    const hint = `Mount the shared file system at ${declared.location} on every node, and let the server's user write to it.`;
    return [assert(`the directory of the repository ${name} exists`, { path: declared.location, hint })];
  });

const s3Command = (
  name: string,
  what: 'keys' | 'trust',
  environment: Readonly<Record<string, string | Secret>>,
): Declared =>
  command(name, {
    argv: ['sh', '-c', S3_PROGRAM, 'elasticsearch-s3', `store-${what}`],
    unless: ['sh', '-c', S3_PROGRAM, 'elasticsearch-s3', `has-${what}`],
    environment,
    onInterrupted: 'rerun',
  });

/** Returns the credentials and certificates for S3. They need the keystore, and a change restarts the server. */
export function s3Access({ repositories }: SnapshotParams): readonly Declared[] {
  const buckets = Object.entries(repositories).flatMap(([name, declared]) =>
    declared.type === 's3' ? [{ name, ...declared }] : [],
  );
  const keys = buckets.map(({ name, accessKey, secretKey }) =>
    s3Command(`store the S3 credentials of ${name} in the keystore`, 'keys', {
      CLIENT: name,
      ACCESS_KEY: accessKey,
      SECRET_KEY: secretKey,
    }),
  );
  const authorities = buckets.flatMap(({ authority }) => authority ?? []);
  if (authorities.length === 0) return keys;
  return [
    ...keys,
    s3Command('trust the certificates of the S3 servers', 'trust', { AUTHORITIES: authorities.join('\n') }),
  ];
}

/** Returns the JVM options that go with `s3Access`. */
export const trustOptions = ({ repositories }: SnapshotParams): readonly string[] =>
  Object.values(repositories).some((declared) => declared.type === 's3' && declared.authority !== undefined)
    ? [`-Djavax.net.ssl.trustStore=${TRUST_STORE}`]
    : [];

/** Registers the declared repositories, which makes the server verify that every node can use them. */
export const repositoryChecks = (params: SnapshotParams) =>
  Object.keys(params.repositories).length === 0
    ? []
    : [
        check('repositories', {
          done: ask.command(snapshotTask('registered', params), { ...QUERY, until: successOrReason }),
          run: [
            act.command(snapshotTask('register', params), {
              name: 'register and verify the snapshot repositories',
              deadline: '30m',
            }),
          ],
        }),
      ];
