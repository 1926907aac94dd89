import {
  type Answers,
  ask,
  type Declared,
  type DiagnosticText,
  diagnostic,
  file,
  programText,
  valuesByHost,
} from '@rolecall/roles';
import type { Params } from './params.ts';
import { ACCOUNT, CLIENT_FOLDER, DECLARED, ROOT_ALIAS } from './paths.ts';

type Access = Pick<Params, 'buckets' | 'policies' | 'users'>;

const PROGRAM = programText(new URL('./leftovers.sh', import.meta.url));

const WARNINGS: Readonly<Record<string, (name: string) => DiagnosticText>> = {
  user: (name) =>
    diagnostic(
      'undeclared_access_kept',
      `the user ${name} is no longer declared, but can still log in`,
      `to remove it, run on a member: mc --config-dir ${CLIENT_FOLDER} admin user rm ${ROOT_ALIAS} ${name}`,
    ),
  anonymous: (name) => diagnostic('bucket_stays_public', `the bucket ${name} stays open to anonymous clients`),
  versioning: (name) =>
    diagnostic('undeclared_item_kept', `the bucket ${name} stays versioned`, 'to suspend that, set versioning: false'),
  policy: (name) =>
    diagnostic(
      'undeclared_access_kept',
      `the policy ${name} is no longer declared, but is kept`,
      `to remove it, run on a member: mc --config-dir ${CLIENT_FOLDER} admin policy rm ${ROOT_ALIAS} ${name}`,
    ),
  bucket: (name) =>
    diagnostic('undeclared_item_kept', `the bucket ${name} is no longer declared, but is kept with its objects`),
};

/** Lists what the site creates or turns on inside MinIO, as `KIND NAME`. */
const enabledIn = ({ buckets, policies, users }: Access): readonly string[] => [
  ...users.map(({ name }) => `user ${name}`),
  ...buckets.flatMap(({ name, anonymous = 'none' }) => (anonymous === 'none' ? [] : `anonymous ${name}`)),
  ...buckets.flatMap(({ name, versioning }) => (versioning ? `versioning ${name}` : [])),
  ...Object.keys(policies).map((name) => `policy ${name}`),
  ...buckets.map(({ name }) => `bucket ${name}`),
];

const disabledIn = ({ buckets }: Access): readonly string[] =>
  buckets.flatMap(({ name, anonymous, versioning }) => [
    ...(anonymous === 'none' ? [`anonymous ${name}`] : []),
    ...(versioning === false ? [`versioning ${name}`] : []),
  ]);

/**
 * Records the site's entries on a member, because MinIO cannot tell them from hand-made ones. Leftovers that grant access
 * stay in the record until they are gone.
 */
export function recordDeclared(params: Access, leftovers: readonly string[] = []): Declared {
  const open = leftovers.filter((entry) => /^(user|anonymous) /.test(entry)).map((entry) => `${entry} leftover`);
  return file(DECLARED, { content: [...enabledIn(params), ...open, ''].join('\n') });
}

export const askDeclared = () =>
  ask.command(['sh', '-c', PROGRAM, 'leftovers'], {
    group: ACCOUNT,
    timeoutMs: 30_000,
    parse: ({ exitCode, stdout }) => (exitCode === 0 ? stdout.split('\n').filter(Boolean) : undefined),
  });

/** Returns everything that stays in effect although the site has stopped declaring it. */
export function findLeftovers(params: Access, recorded: Answers<readonly string[]>): readonly string[] {
  const managed = new Set([...enabledIn(params), ...disabledIn(params)]);
  const before = new Set(valuesByHost(recorded).flatMap(([, entries]) => entries));
  return [...before].filter((entry) => !managed.has(entry));
}

export const leftoverWarnings = (leftovers: readonly string[]): readonly DiagnosticText[] =>
  leftovers.map((entry) => entry.split(' ')).flatMap(([kind = '', name = '']) => WARNINGS[kind]?.(name) ?? []);
