import type { JsonObject } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { type Account, readAccounts, readGroups } from '../host/accounts.ts';
import { decodeLossless, encodeLossless } from '../host/lossless-text.ts';
import { folderOf, modeText } from '../host/paths.ts';
import { protectedError } from '../host/protection.ts';
import { readEach, reasonOf } from '../host/read-each.ts';
import { insteadOf, needFolder } from '../host/regular-file.ts';
import {
  addLines,
  blobOf,
  keyLine,
  oneLine,
  otherKeyLines,
  removeKeyLine,
  removeOtherKeys,
  setKeyLine,
} from './key-line.ts';
import { customKeySources } from './key-sources.ts';
import type { AuthorizedKeyParams } from './resource.ts';

export interface AuthorizedKeyState {
  readonly line: string;
  /** The file's mode. sshd ignores a file that others can write to. */
  readonly mode: string;
  /** The lines that `exclusive` removes, and the paths of unmanaged files that have such lines. */
  readonly otherKeys?: readonly string[];
  /** Never compared. */
  readonly warnings: readonly DiagnosticText[];
}

/** The ways in which sshd's configuration defeats a declaration. */
interface SshdCheck {
  readonly warnings: readonly DiagnosticText[];
  /** Unmanaged files from which sshd accepts keys that `exclusive` forbids. */
  readonly conflicts: readonly string[];
}

const FILE_MODE = 0o600;
const DIRECTORY_MODE = 0o700;

const pathOf = ({ home }: Account): string => `${home.replace(/\/+$/, '')}/.ssh/authorized_keys`;
const desiredLine = ({ key, options }: AuthorizedKeyParams): string =>
  options === undefined ? oneLine(key) : `${options} ${oneLine(key)}`;

const accountOf = async (host: Host, user: string): Promise<Account | undefined> =>
  (await readAccounts(host)).find(({ name }) => name === user);

/**
 * Reads the keys file. Its user could replace it with anything at any time, so only a file that the user owns is read.
 */
async function textOf(host: Host, account: Account, path = pathOf(account)): Promise<string | undefined> {
  const entry = await host.stat(path);
  if (entry === undefined) return undefined;
  if (entry.type !== 'file') throw new ResourceError('not_a_file', insteadOf('a regular file', path, entry));
  return decodeLossless(await host.readFile(path, { sole: true, owner: account.name }));
}

const allowedBy = ({ key, exclusive }: AuthorizedKeyParams): readonly string[] =>
  [key, ...(exclusive?.except ?? [])].map(blobOf);

/** Returns the lines that `exclusive` removes, by path. By default, sshd also reads authorized_keys2. */
async function otherKeysOf(host: Host, params: AuthorizedKeyParams): Promise<Record<string, string[]>> {
  const account = params.exclusive && (await accountOf(host, params.user));
  if (account === undefined) return {};
  const found: Record<string, string[]> = {};
  for (const path of [pathOf(account), `${pathOf(account)}2`]) {
    const lines = otherKeyLines((await textOf(host, account, path)) ?? '', allowedBy(params));
    if (lines.length > 0) found[path] = [...lines];
  }
  return found;
}

async function checkSshd(host: Host, params: AuthorizedKeyParams): Promise<SshdCheck> {
  const warnings: DiagnosticText[] = [];
  const conflicts: string[] = [];
  try {
    const account = await accountOf(host, params.user);
    const sources = account && (await customKeySources(host, account));
    if (account === undefined || sources === undefined) return { warnings, conflicts };
    const own = pathOf(account);
    if (!sources.files.includes(own))
      warnings.push(
        diagnostic(
          'setting_not_in_effect',
          `sshd ignores ${own}, because its AuthorizedKeysFile is ${sources.files.join(' ') || 'none'}`,
        ),
      );
    if (params.exclusive === undefined) return { warnings, conflicts };
    if (sources.hasCommand)
      warnings.push(
        diagnostic('keys_not_exclusive', "`exclusive` does not cover the keys from sshd's AuthorizedKeysCommand"),
      );
    for (const path of sources.files.filter((file) => file !== own && file !== `${own}2`)) {
      if (/[*?[]/.test(path))
        warnings.push(
          diagnostic('keys_not_exclusive', `\`exclusive\` does not cover the AuthorizedKeysFile pattern ${path}`),
        );
      else if (otherKeyLines((await textOf(host, account, path)) ?? '', allowedBy(params)).length > 0)
        conflicts.push(path);
    }
  } catch (error) {
    warnings.push(diagnostic('check_skipped', `sshd's AuthorizedKeysFile could not be checked: ${reasonOf(error)}`));
  }
  return { warnings, conflicts };
}

/** Such a file may be shared by several users, so it is never edited. */
async function refuseKeysElsewhere(host: Host, params: AuthorizedKeyParams): Promise<void> {
  const { conflicts } = await checkSshd(host, params);
  if (conflicts.length === 0) return;
  throw new ResourceError(
    'not_as_wanted',
    `undeclared keys can still log in as ${params.user}, because sshd's AuthorizedKeysFile includes ${conflicts.join(' and ')}.`,
    {
      hint: 'Remove them there, for example with a `file` resource before this one. To allow them, list them in `exclusive.except`, or in the `keys` of an admin of the base role.',
    },
  );
}

async function read(host: Host, params: AuthorizedKeyParams): Promise<Observed<AuthorizedKeyState>> {
  // At plan time, a user that an earlier resource creates doesn't exist yet.
  const account = await accountOf(host, params.user);
  const text = account && (await textOf(host, account));
  const line = text === undefined ? undefined : keyLine(text, blobOf(params.key));
  if (account === undefined || line === undefined) return { is: 'absent' };
  const { warnings, conflicts } = await checkSshd(host, params);
  const others = params.exclusive && {
    otherKeys: [...Object.values(await otherKeysOf(host, params)).flat(), ...conflicts],
  };
  const mode = (await host.stat(pathOf(account)))?.mode ?? FILE_MODE;
  return { is: 'present', state: { line, mode: modeText(mode), warnings, ...others } };
}

async function ownerOf(
  host: Host,
  { name, gid }: Account,
): Promise<{ readonly owner: string; readonly group: string }> {
  const group = (await readGroups(host)).find((candidate) => candidate.gid === gid)?.name ?? String(gid);
  return { owner: name, group };
}

async function writeKeys(host: Host, account: Account, text: string, path = pathOf(account)): Promise<void> {
  const owned = await ownerOf(host, account);
  if ((await host.stat(folderOf(path))) === undefined) {
    await needFolder(host, folderOf(path));
    await host.makeDirectory(folderOf(path), { ...owned, mode: DIRECTORY_MODE });
  }
  await host.writeFile(path, { content: encodeLossless(text), ...owned, mode: FILE_MODE });
}

/** Writes the key's line. If `line` is undefined, removes the key, and also the file if it is then empty. */
async function setLine(host: Host, { user, key }: AuthorizedKeyParams, line: string | undefined): Promise<void> {
  const account = await accountOf(host, user);
  if (account === undefined && line === undefined) return;
  if (account === undefined) {
    throw new ResourceError('no_user', `cannot add the key: user ${user} does not exist.`, {
      hint: `Declare user('${user}') before it.`,
    });
  }
  const text = await textOf(host, account);
  if (line !== undefined) return writeKeys(host, account, setKeyLine(text ?? '', blobOf(key), line));
  if (text === undefined || keyLine(text, blobOf(key)) === undefined) return;
  const remaining = removeKeyLine(text, blobOf(key));
  await (remaining.trim() === '' ? host.removeEntry(pathOf(account)) : writeKeys(host, account, remaining));
}

async function rewrite(host: Host, user: string, path: string, change: (text: string) => string): Promise<void> {
  const account = await accountOf(host, user);
  if (account !== undefined) await writeKeys(host, account, change((await textOf(host, account, path)) ?? ''), path);
}

/** Captures the file's mode, if it exists, and whether its directory has no other entries. */
async function captureFile(host: Host, { user }: AuthorizedKeyParams): Promise<Record<string, string | boolean>> {
  const account = await accountOf(host, user);
  if (account === undefined) return { alone: false };
  const path = pathOf(account);
  const file = await host.stat(path);
  const isDirectory = (await host.stat(folderOf(path)))?.type === 'directory';
  const others = isDirectory ? (await host.list(folderOf(path))).length - (file === undefined ? 0 : 1) : 0;
  return { alone: isDirectory && others === 0, ...(file?.type === 'file' ? { mode: modeText(file.mode) } : {}) };
}

/**
 * Restores the file and its mode, even if it was empty. If there was no file, removes the directory that was created
 * for it.
 */
async function restoreFile(host: Host, params: AuthorizedKeyParams, { mode, alone }: JsonObject): Promise<void> {
  const account = await accountOf(host, params.user);
  const current = await captureFile(host, params);
  if (account === undefined) return;
  if (typeof mode !== 'string') {
    const isLeft = alone === false && current.alone === true && current.mode === undefined;
    return isLeft ? host.removeEntry(folderOf(pathOf(account))) : undefined;
  }
  if (current.mode === undefined) await writeKeys(host, account, '');
  if (current.mode !== mode)
    await host.setAttributes(pathOf(account), { ...(await ownerOf(host, account)), mode: Number.parseInt(mode, 8) });
}

/** Manages SSH keys as lines in each user's authorized_keys. */
export const authorizedKeyProvider: Provider<AuthorizedKeyParams, AuthorizedKeyState> = {
  simulates: true,
  want: (params) => ({
    line: desiredLine(params),
    mode: modeText(FILE_MODE),
    ...(params.exclusive && { otherKeys: [] }),
  }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) {
      await setLine(host, params, desiredLine(params));
      for (const path of Object.keys(await otherKeysOf(host, params))) {
        await rewrite(host, params.user, path, (text) => removeOtherKeys(text, allowedBy(params)));
      }
      await refuseKeysElsewhere(host, params);
    }
  },
  findings: ({ warnings }) => warnings,
  // A new key has no diff, so the plan wouldn't otherwise mention the keys that it replaces.
  async affects(host, { params, going }) {
    if (going) return [];
    const lines = Object.values(await otherKeysOf(host, params)).flat();
    const removals = lines.map((line) =>
      diagnostic('undeclared_key_removed', `removes the undeclared key ${line.replace(/AAAA\S+(\S{12})/, '…$1')}`),
    );
    return [...(await checkSshd(host, params)).warnings, ...removals];
  },
  async foresee(host, { params }) {
    const account = await accountOf(host, params.user);
    if (account === undefined) return;
    const [found] = (await host.protections?.([pathOf(account), folderOf(pathOf(account))])) ?? [];
    if (found !== undefined) throw protectedError(...found);
    await refuseKeysElsewhere(host, params);
  },
  // The path depends on the account, so `foresee` checks it.
  footprint: () => ({}),
  remove: (host, params) => setLine(host, params, undefined),
  // Capture only the line. Restoring the whole file could bring back a key that the user has since removed.
  async capture(host, params) {
    const found = await read(host, params);
    const line = found.is === 'present' ? found.state.line : null;
    const others = params.exclusive && { otherKeys: await otherKeysOf(host, params) };
    return { state: { line, ...others, ...(await captureFile(host, params)) } };
  },
  async restore(host, params, { state = {} }) {
    const line = typeof state.line === 'string' ? state.line : undefined;
    const found = await read(host, params);
    if ((found.is === 'present' ? found.state.line : undefined) !== line) await setLine(host, params, line);
    for (const [path, lines] of Object.entries((state.otherKeys ?? {}) as Record<string, string[]>)) {
      await rewrite(host, params.user, path, (text) => addLines(text, lines));
    }
    await restoreFile(host, params, state);
  },
};
