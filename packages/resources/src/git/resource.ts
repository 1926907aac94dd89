import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, environmentTable } from '../contract/schema.ts';

export const git = defineKind({
  kind: 'git',
  summary: 'A checkout of a git repository at a branch, a tag or a commit.',
  params: z.strictObject({
    path: absolutePath.describe('The directory of the checkout. Its parent must exist. This is its key.'),
    repository: z
      .string()
      .max(2048)
      .regex(/^[^-\s][^\n\r\0]*$/, 'must be a URL or a path')
      .refine(
        (url) => secretsIn(url).length === 0 && !/^[a-z]+:\/\/[^/@]*:[^/@]*@/.test(url),
        'must not contain a password, because git stores and displays it. Use an SSH key or a credential helper',
      )
      .describe('The URL of the repository. It becomes the remote `origin`.'),
    ref: z
      .string()
      .max(255)
      .regex(/^[\w][\w.+/@-]*$/, 'must be the name of a branch or tag, or a full commit ID')
      .describe('A branch, a tag or a full commit ID. Every plan asks the repository where a branch or tag points.'),
    update: z
      .boolean()
      .optional()
      .describe('If false, a checkout stays at the commit that Rolecall last checked out. Default: true.'),
    depth: z.int().min(1).optional().describe('How many commits to download for a new checkout. Default: all.'),
    user: accountName.optional().describe('The user that owns the checkout and runs git. Default: root.'),
    environment: environmentTable.optional().describe('Environment variables for git, such as `GIT_SSH_COMMAND`.'),
  }),
  key: ({ path }) => path,
  alongside: ({ path }) => ({ paths: [path] }),
  example: `git('/srv/handbook', { repository: 'https://git.example.net/handbook.git', ref: 'v2.1', user: 'www-data' })`,
  holdsData: true,
  notes: [
    'Needs the package git. Submodules are checked out too.',
    'The commit is checked out with a detached HEAD, so local branches never move.',
    'Local work is never discarded. A change is refused if tracked files were edited, if HEAD has commits that were never pushed, or if an untracked or ignored file is in the way. Plans warn about edited files.',
    'A directory that is neither empty nor a checkout is reported and left alone.',
    'A branch may move while a change is rolled out. Use a tag or a commit if all hosts must get the same one.',
    'A rollback checks out the previous commit again. It keeps a checkout that the run created.',
  ],
});

export type GitParams = ParamsOf<typeof git>;
