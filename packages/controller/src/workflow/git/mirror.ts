import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { FollowSettings, type GitOrigin } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type ProgramOptions, runProgram } from '../../run-program.ts';
import { buildCheckout } from './build.ts';

const TIMEOUT_MS = 600_000;
const HEAD = 'refs/heads/followed';

/** The controller's copy of a followed branch. It is only a cache. */
export class Mirror {
  readonly #settings: FollowSettings;
  readonly #repository: string;
  readonly #scratch: string;
  readonly #options: ProgramOptions;

  constructor(root: string, settings: FollowSettings, options: Omit<ProgramOptions, 'timeoutMs'>) {
    // These become paths and arguments, and write access to the store must not be enough to run a program.
    this.#settings = FollowSettings.strip().parse(settings);
    this.#repository = resolve(root, settings.name, 'repository');
    this.#scratch = resolve(root, settings.name, 'scratch');
    this.#options = { ...options, timeoutMs: TIMEOUT_MS };
  }

  /** Fetches the branch, and returns its latest commit. */
  async fetch(): Promise<GitOrigin> {
    const { url, branch } = this.#settings;
    // A crash may have left locks or half a repository behind.
    const complete = join(this.#repository, 'complete');
    if (!existsSync(complete)) {
      await rm(this.#repository, { recursive: true, force: true });
      await mkdir(this.#repository, { recursive: true });
      await this.#git('init', '--quiet', '--bare');
    }
    await rm(complete, { force: true });
    await this.#git(
      'fetch',
      '--quiet',
      '--no-tags',
      '--no-recurse-submodules',
      '--',
      url,
      `+refs/heads/${branch}:${HEAD}`,
    ).catch(async (error: unknown) => {
      // If the server is at fault, keep the history that was already fetched.
      await this.#git('ls-remote', '--exit-code', '--', url, `refs/heads/${branch}`).catch(() =>
        writeFile(complete, ''),
      );
      throw error;
    });
    await writeFile(complete, '');
    const [commit = '', tree = '', author = ''] = (
      await this.#git('log', '-1', '--no-show-signature', '--format=%H%n%T%n%an <%ae>', HEAD)
    ).split('\n');
    return { repository: url, commit, tree, author: author.slice(0, 500), dirty: false };
  }

  /** Checks a commit's signature, and that it descends from `previous`, so that an old signed commit cannot be replayed. */
  async verify(commit: string, signers: string, previous: string | undefined): Promise<void> {
    await using _ = await this.#openScratch();
    const file = join(this.#scratch, 'signers');
    await writeFile(file, signers);
    const isOpenPgp = signers.includes('BEGIN PGP PUBLIC KEY BLOCK');
    if (isOpenPgp)
      await runProgram(
        ['gpg', '--batch', '--no-autostart', '--homedir', this.#scratch, '--import', file],
        this.#options,
      );
    await this.#git(
      '-c',
      `gpg.ssh.allowedSignersFile=${isOpenPgp ? '/dev/null' : file}`,
      'verify-commit',
      commit,
    ).catch((cause: Error) => {
      throw new ControllerError(
        'unsigned_commit',
        `the commit has no valid signature from an allowed signer (${cause.message})`,
      );
    });
    if (previous === undefined) return;
    await this.#git('merge-base', '--is-ancestor', '--end-of-options', previous, commit).catch(() => {
      throw new ControllerError(
        'unsigned_commit',
        `the commit does not descend from ${previous}. To accept a rewritten branch, run controller sites follow again`,
      );
    });
  }

  /** Returns the bundle of the site at a commit. */
  async build(commit: string, warn?: (warning: string) => void): Promise<Uint8Array> {
    await using _ = await this.#openScratch();
    const tree = join(this.#scratch, 'tree');
    await mkdir(tree);
    await this.#git(`--work-tree=${tree}`, 'read-tree', '--reset', '-u', commit);
    const directories = await this.#git('ls-tree', '-r', '-d', '-z', commit);
    const pointers = await this.#git('-C', tree, `--work-tree=${tree}`, 'ls-files', '-z', ':(attr:filter=lfs)');
    const checkout = {
      tree,
      submodules: directories.split('\0').flatMap((entry) => /^160000 .*?\t(.*)$/s.exec(entry)?.[1] ?? []),
      lfsFiles: pointers.split('\0').filter((path) => path !== ''),
    };
    return await buildCheckout(checkout, this.#scratch, this.#settings, this.#options, warn);
  }

  async #openScratch(): Promise<AsyncDisposable> {
    const remove = () => rm(this.#scratch, { recursive: true, force: true });
    await remove();
    await mkdir(this.#scratch, { mode: 0o700 });
    return { [Symbol.asyncDispose]: remove };
  }

  async #git(...args: readonly string[]): Promise<string> {
    const environment = {
      ...this.#options.environment,
      GIT_DIR: this.#repository,
      GIT_INDEX_FILE: join(this.#scratch, 'index'),
      GIT_ALLOW_PROTOCOL: 'https:http:ssh:git',
      GIT_TERMINAL_PROMPT: '0',
      GIT_LFS_SKIP_SMUDGE: '1',
      GNUPGHOME: this.#scratch,
    };
    const argv = ['git', '-c', 'core.hooksPath=/dev/null', '-c', 'gc.autoDetach=false', ...args];
    return (await runProgram(argv, { ...this.#options, environment })).toString();
  }
}
