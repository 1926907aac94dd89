import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

/** Installation scripts create files here that no database lists, and that a host needs for booting and logins. */
const SYSTEM_DIRECTORIES =
  /^\/etc\/(alternatives|default|pam\.d|security|ssh|ssl(\/certs)?|pki(\/ca-trust.*)?|selinux.*|rc.\.d|systemd(\/system(\/.*\.(wants|requires))?)?)$/;

export const exclusive = defineKind({
  kind: 'exclusive',
  summary: 'Removes the files and links in a directory that no site declares and no package installed.',
  params: z
    .strictObject({
      path: absolutePath.describe('The directory. This is its key.'),
      except: z
        .array(
          z
            .string()
            .min(1)
            .max(4096)
            .regex(/^[^/](.*[^/])?$/, 'expected a relative path without a trailing slash'),
        )
        .max(1000)
        .default([])
        .describe('Files and subdirectories to keep, relative to the directory. They may contain `*` and `?`.'),
    })
    .refine(({ path }) => path.split('/').length > 2, 'must not be used on a top-level directory')
    .refine(
      ({ path }) => !SYSTEM_DIRECTORIES.test(path),
      'must not be used on a directory with generated system files. Use a drop-in directory, such as /etc/ssh/sshd_config.d',
    )
    .refine(
      ({ path }) => !/^\/(etc|opt|run|var\/lib)\/rolecall([-/]|$)/.test(path),
      "must not be used on the agent's directories",
    ),
  key: ({ path }) => path,
  example: `exclusive('/etc/nginx/conf.d', { except: ['local-*.conf'] })`,
  holdsData: false,
  notes: [
    'The plan lists each removal. Subdirectories are searched, but are not removed. Links are not followed.',
    'Removed files are quarantined in the snapshot of the run, and `controller rollback` restores them. A host keeps the snapshots of its last 100 runs, up to 256 MiB. After that, the files are gone.',
    'Directories with generated system files are refused, such as /etc/pam.d, /etc/ssh and /etc/systemd/system.',
    'It fails without removing anything if it finds more than 100 files or 8 MiB, a device, socket or pipe, a file with an ACL, or a file below another mount point.',
    'A rollback restores content, owners, modes and link targets, but not times. It warns about lost hard links and extended attributes, such as capabilities.',
    'If a file is written after it was quarantined, it stays, and the resource fails.',
    'Files of other roles are kept if those roles are applied to the host, or are part of the same plan. So is a file that a resource needs, such as a volume or an environment file.',
    'Files that a `command`, an Ansible module or an installation script creates are not declared. List them in `except`.',
    'If a file has appeared since the plan, it fails without removing anything.',
    'An automatic apply is refused if it would remove a file, and a role with `repairsDrift` cannot declare this kind.',
  ],
});

export type ExclusiveParams = ParamsOf<typeof exclusive>;
