import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { SELINUX_NOTE, selinuxName } from '../selinux/schema.ts';

/** A local rule overrides all of the policy's rules below its path, so one of these would break logins or the boot. */
const SYSTEM_DIRECTORY =
  /^\/(boot|dev|etc(\/(pam\.d|security|selinux|ssh|systemd))?|home|opt|proc|root|run|sys|tmp|usr|var(\/(lib|log|run))?|(usr\/)?(s?bin|lib(64|exec)?))$/;

export const selinuxFileContext = defineKind({
  kind: 'selinuxFileContext',
  summary: 'The SELinux type of a file, or of a directory and everything in it.',
  params: z.strictObject({
    path: z
      .string()
      .max(1024)
      .regex(
        /^(\/(?!\.\.?(\/|$))[\w.+@-]+)+$/,
        'expected an absolute path of letters, digits and "_.+@-", not a pattern',
      )
      .refine((path) => !SYSTEM_DIRECTORY.test(path), 'must not be a system directory; name one inside it')
      .describe('The real path, without symlinks. It need not exist yet. This is its key.'),
    type: selinuxName.describe('The type, such as `httpd_sys_content_t`.'),
  }),
  key: ({ path }) => path,
  alongside: () => ({ locks: ['the SELinux policy'] }),
  example: `selinuxFileContext('/srv/shop', { type: 'httpd_sys_content_t' })`,
  holdsData: false,
  notes: [
    SELINUX_NOTE,
    'It adds the rule `PATH(/.*)?`. Existing files are relabeled with `restorecon -R` when the rule is added, changed or removed.',
    "Files with a customizable type, such as a container's volume, keep it unless the path itself has that type.",
    "A path that contains an account's `.ssh` is refused, because sshd could no longer read its keys.",
    'An apply repairs the label of the path itself. Plans warn if a file in it has another label, or if checking takes more than 10 seconds.',
    'The rule that was added last wins, so declare a directory before those inside it. An overridden rule is added again.',
  ],
});

export type SelinuxFileContextParams = ParamsOf<typeof selinuxFileContext>;
