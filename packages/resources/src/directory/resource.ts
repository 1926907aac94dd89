import { z } from 'zod';
import { firstConflictingParam } from '../contract/conflicting-params.ts';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, fileMode } from '../contract/schema.ts';

export const directory = defineKind({
  kind: 'directory',
  summary: 'A directory. Its contents are left alone.',
  params: z.strictObject({
    path: absolutePath.describe(
      'The path of the directory. This is its key. The parent directory must exist, unless `parents` is set.',
    ),
    owner: accountName
      .optional()
      .meta({ usual: 'root' })
      .describe('The owner. An existing directory keeps its owner unless you set one.'),
    group: accountName.optional().meta({ usual: 'root' }).describe('The group. Defaults work as for `owner`.'),
    mode: fileMode
      .optional()
      .meta({ usual: 0o755 })
      .describe('Permission bits, as a number: `0o750`. Defaults work as for `owner`.'),
    parents: z
      .boolean()
      .optional()
      .describe('Whether to create missing parent directories, with the same owner, group and mode (`mkdir -p`).'),
  }),
  key: ({ path }) => path,
  alongside: ({ path }) => ({ paths: [path] }),
  clash: (first, second) => {
    const conflict = firstConflictingParam(first, second, ['owner', 'group', 'mode']);
    return conflict && `the ${conflict}`;
  },
  example: `directory('/var/lib/app', { owner: 'app', group: 'app', mode: 0o750 })`,
  holdsData: true,
  notes: [
    'A symbolic link to a directory counts as that directory, if only root could have created the link. It is never removed, and a missing target is not created.',
    "Only an empty directory is removed, unless you set `remove` to `'always'` or `'made'`, which deletes everything in it except mounted file systems. That is refused if a parent directory is writable by anyone but root. A rollback restores the directory, and warns that its contents are lost.",
  ],
});

export type DirectoryParams = ParamsOf<typeof directory>;
