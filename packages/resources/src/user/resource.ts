import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';
import { clashOf } from './conflict.ts';
import { PASSWORD_HASH } from './password-hash.ts';

/** Names accepted by useradd and groupadd on Debian and Ubuntu. */
export const localName = z
  .string()
  .max(32)
  .regex(
    /^[A-Za-z_][A-Za-z0-9_.-]*\$?$/,
    'must be a name of letters, digits, "_", "-" and "." that starts with a letter',
  );
const id = z.int().min(0).max(4_294_967_294);

export const user = defineKind({
  kind: 'user',
  summary: 'A local user, in /etc/passwd. A new user without a `password` cannot log in with one.',
  params: z
    .strictObject({
      name: localName.describe('The name. This is its key.'),
      uid: id.optional().describe('The user ID. Default: the next free one, unmanaged after creation.'),
      group: localName
        .optional()
        .describe("The primary group, which must exist. Default: a new group with the user's name."),
      groups: z
        .array(localName)
        .max(100)
        .optional()
        .describe(
          'All supplementary groups. The user is removed from groups that are not listed. Default: not managed.',
        ),
      append: z
        .boolean()
        .optional()
        .describe('Adds the user to `groups`, and keeps all other groups (`usermod --append`).'),
      password: z
        .string()
        .max(2_000)
        .refine(
          (hash) => secretsIn(hash).length > 0 || PASSWORD_HASH.test(hash),
          'must be a password hash, as printed by `openssl passwd -6` or `mkpasswd`',
        )
        .optional()
        .describe(
          'The hash of the password, as in /etc/shadow, preferably from a secret. `!` locks the password. Default: not managed. Plans never show a hash.',
        ),
      locked: z
        .boolean()
        .optional()
        .describe(
          'Expires the account, which blocks all logins, including with a key. `false` unlocks it. Default: not managed.',
        ),
      comment: z
        .string()
        .min(1)
        .max(200)
        .regex(/^[^:\n\r]*$/, 'must not contain ":" or a line break')
        .optional()
        .describe('The comment in /etc/passwd, usually the full name. Default: not managed.'),
      home: absolutePath
        .optional()
        .describe(
          'The home directory, as in /etc/passwd. If it changes, the plan warns that its contents are not moved.',
        ),
      shell: absolutePath
        .optional()
        .describe(
          'The login shell. Default: /usr/sbin/nologin for a new system user, otherwise the default of useradd. Not managed later.',
        ),
      system: z.boolean().default(false).describe('Whether a new user gets an ID from the range for system users.'),
      createHome: z
        .boolean()
        .optional()
        .describe(
          'Whether to create the home directory of a new user, and a declared `home` that is missing. Default: yes for people, no for system users.',
        ),
    })
    .refine(({ append, groups }) => !append || groups !== undefined, {
      path: ['append'],
      message: '`append` requires `groups`',
    }),
  key: ({ name: key }) => key,
  clash: clashOf,
  example: `user('app', { system: true, home: '/var/lib/app' })`,
  holdsData: true,
  notes: [
    'Only users in /etc/passwd are found, not those of a directory service.',
    'Several roles may declare one user. With `append`, the user joins the groups of all of them. If any other parameter differs, the site is rejected.',
    'Once no role declares a group that `append` added, the user is removed from it.',
    'Removing a user keeps the home directory.',
    'A rollback warns that it cannot restore a password, because old hashes are not kept.',
    'Plans name the logins that end when a user is removed, or gets a shell such as /usr/sbin/nologin.',
    '`locked: false` keeps an expiry date that was set on the host. Plans warn once that date has passed.',
    'Locking replaces an expiry date, and keeps the password and the keys. Open sessions continue, and the plan names them.',
    'The ID and home directory cannot be changed while the user has running processes. usermod reports an error.',
  ],
});

export type UserParams = ParamsOf<typeof user>;
