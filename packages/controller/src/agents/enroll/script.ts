import { readFileSync } from 'node:fs';
import { LAYOUT, releaseFolder, runtimeFolder } from '@rolecall/agent/layout';
import { RHEL_IDS } from '@rolecall/protocol/os-family';
import type { StoredToken } from '../../store/access/tokens.ts';
import type { AgentFiles } from './agent-files.ts';
import { hashOfToken } from './tokens.ts';

const readScript = (name: string): string => readFileSync(new URL(`./${name}.sh`, import.meta.url), 'utf8');
const TEMPLATE = readScript('join');
const END_OF_FILE = 'ROLECALL_FILE';

export interface ScriptParts {
  /** URL at which hosts reach the controller. */
  readonly url: string;
  /** Hash of the controller's public key. */
  readonly pin: string;
  /** CA certificate, in PEM. */
  readonly ca: string;
  readonly files: AgentFiles;
}

/** An HTTP proxy for new hosts. The API allows no characters in these values that a shell would expand. */
export interface HostProxy {
  readonly url: string;
  readonly bypass: string;
}

const proxyVariables = ({ url, bypass }: HostProxy): string =>
  `https_proxy="${url}" http_proxy="${url}" no_proxy="${['localhost,127.0.0.1,::1', bypass].filter(Boolean).join(',')}"`;

/** Returns the shell command that makes a script use the proxy, or an empty string if there is none. */
export const exportProxy = (proxy: HostProxy | undefined): string =>
  proxy === undefined ? '' : `export ${proxyVariables(proxy)}`;

/** Returns the enrollment script that a host pipes to its shell. */
export function joinScript({ url, pin, ca, files }: ScriptParts, token: string, stored: StoredToken): string {
  return fillIn(TEMPLATE, {
    ...valuesOf(files),
    URL: quoted(url),
    PIN: quoted(`sha256//${pin}`),
    TOKEN: quoted(token),
    TOKEN_HASH: quoted(hashOfToken(token)),
    TOKEN_STATE: stored.usesLeft > 0 ? 'open' : 'used',
    CA: ca.trim(),
  });
}

/** Returns the script that upgrades a host's agent to the release in `files`. */
export const upgradeScript = (files: AgentFiles): string =>
  fillIn(readScript('upgrade'), { ...valuesOf(files), WATCH: readScript('watch').trim() });

/** Returns the script that runs an agent for the length of one command. `ca` is the CA certificate in PEM. */
export const sessionScript = (files: AgentFiles, ca: string): string =>
  fillIn(readScript('session'), { ...valuesOf(files), CA: ca.trim() });

/** Returns the template values that describe an agent release. */
const valuesOf = (files: AgentFiles): Readonly<Record<string, string>> => ({
  BUNDLE: files.bundle.sha256,
  UNIT: quoted(LAYOUT.service),
  RUNTIMES: files.runtimes.map((runtime) => runtimeCase(files, runtime)).join('\n'),
  ARCHITECTURES: files.runtimes.map(({ architecture }) => architecture).join(', '),
  FILES: files.hostFiles.map(fileLines).join('\n'),
  SAVED_PROXY: readScript('saved-proxy').trim(),
  PLATFORM: fillIn(readScript('platform'), { RHEL_IDS: RHEL_IDS.join(' ') }).trim(),
  UNPACK: readScript('unpack').trim(),
});

/** Replaces the `@NAME@` placeholders in a script template. */
export const fillIn = (template: string, values: Readonly<Record<string, string>>): string =>
  template.replaceAll(/(?:^# )?@([A-Z_]+)@/gm, (_, name: string) => values[name] ?? '');

/** Returns the one-line enrollment command for a user to paste. */
export function joinLine({ url, pin }: Pick<ScriptParts, 'url' | 'pin'>, token: string, proxy?: HostProxy): string {
  const download = `curl -fsSk --pinnedpubkey 'sha256//${pin}' ${url}/join/${token}`;
  if (proxy === undefined) return `${download} | sudo sh`;
  // sudo drops these variables and logs its arguments, so they are passed as part of the script.
  return `{ echo '${exportProxy(proxy)}'; ${proxyVariables(proxy)} ${download}; } | sudo sh`;
}

const FINAL_EXIT_CODE = `"\${ROLECALL_REFUSED:-1}"`;

/**
 * Returns a script that prints a message and fails. An HTTP error status would only produce an unhelpful curl error. If
 * `isFinal` is set, retrying is pointless, and the script exits with `$ROLECALL_REFUSED` so that automated callers can
 * stop.
 */
export const refusingScript = (message: string, isFinal: boolean): string =>
  `printf 'rolecall: %s\\n' ${quoted(message)} >&2\nexit ${isFinal ? FINAL_EXIT_CODE : 1}\n`;

function runtimeCase(files: AgentFiles, { architecture, sha256, id, zstd }: AgentFiles['runtimes'][number]): string {
  return `    ${architecture})
      runtime=${sha256}
      runtime_zstd=${zstd?.sha256 ?? sha256}
      runtime_folder=${quoted(runtimeFolder(id))}
      release_folder=${quoted(releaseFolder(files.bundle.sha256, id))} ;;`;
}

const fileLines = ({ path, mode, content }: AgentFiles['hostFiles'][number]): string =>
  `  cat >"$work/file" <<'${END_OF_FILE}'
${content.endsWith('\n') ? content : `${content}\n`}${END_OF_FILE}
  place ${quoted(path)} ${mode.toString(8)}`;

/** Quotes text as a single shell word. */
export const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;
