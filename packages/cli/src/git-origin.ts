import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { GitOrigin } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { type WarningContext, warn } from './warn.ts';

const TIMEOUT_MS = 30_000;

const isInRepository = (directory: string): boolean =>
  existsSync(join(directory, '.git')) || (directory !== dirname(directory) && isInRepository(dirname(directory)));

/** CI systems put their tokens into the remote's URL. */
const withoutCredentials = (url: string): string => url.replace(/^([\w+]+:\/\/)[^/]*@/, '$1').replace(/\?.*/, '');

/** Returns the commit that a site file is checked out from. Warns if it is in a repository that git cannot read. */
export async function gitOriginOf(site: string, context: WarningContext): Promise<GitOrigin | undefined> {
  const cwd = dirname(resolve(site));
  if (!existsSync(site) || !isInRepository(cwd)) return undefined;
  const { execFile } = process.getBuiltinModule('node:child_process');
  const git = (...args: readonly string[]): Promise<string> =>
    new Promise((done, fail) => {
      execFile(
        'git',
        ['--no-optional-locks', ...args],
        { cwd, timeout: TIMEOUT_MS, maxBuffer: 2 ** 26 },
        (error, output, reason) =>
          error === null ? done(output.trim()) : fail(new Error(reason.split('\n')[0] || error.message)),
      );
    });
  try {
    const [head, changes, tracked, remote] = await Promise.all([
      git('log', '-1', '--no-show-signature', '--format=%H%n%T%n%an <%ae>'),
      git('status', '--porcelain', '--untracked-files=normal'),
      git('ls-files', '--', basename(site)),
      git('config', '--default=', '--get', 'remote.origin.url'),
    ]);
    const [commit = '', tree = '', author = ''] = head.split('\n');
    return {
      repository: withoutCredentials(remote) || null,
      commit,
      tree,
      author: author.slice(0, 500),
      dirty: changes !== '' || tracked === '',
    };
  } catch (error) {
    warn(
      context,
      'git',
      diagnostic('commit_not_recorded', `this run will not name a commit: ${(error as Error).message}`),
    );
    return undefined;
  }
}
