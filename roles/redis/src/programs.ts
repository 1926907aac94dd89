import { hostProgram, programText, rhelScript, shellScript } from '@rolecall/roles';
import { ENGINES, type Engine } from './engines.ts';
import type { Action, MemberProgram, Query } from './host/types.ts';

/** Does everything on a member that needs a client: starts, handovers, backups and restores. */
export const MEMBER_PROGRAMS = {
  redis: hostProgram<MemberProgram>('redis-member', new URL('./host/member.program.ts', import.meta.url)),
  valkey: hostProgram<MemberProgram>('valkey-member', new URL('./host/member.program.ts', import.meta.url)),
};

/** Returns the command line for a task of the member program. */
export const task = (engine: Engine, name: Query | Action, ...args: readonly string[]): readonly string[] =>
  MEMBER_PROGRAMS[engine].argv(name, ...args);

export type Script = (engine: Engine) => string;

/** Joins shell files, which use `$engine` in paths, units and accounts, and `$product` in messages. */
const script =
  (...parts: readonly string[]): Script =>
  (engine) =>
    shellScript(`engine=${engine}\nproduct=${ENGINES[engine].title}\n`, ...parts);

const ASK_INSTALLED = programText(new URL('./shell/ask-installed.sh', import.meta.url));
const FIND_EXISTING = programText(new URL('./shell/find-existing.sh', import.meta.url));
const INSTALLATION = programText(new URL('./shell/installation.sh', import.meta.url));
const VERSION_CHECK = programText(new URL('./shell/version.sh', import.meta.url));

const packageScripts = (packageQueries: string, upgradeCheck: string) => ({
  /** Detects an existing installation on a host. */
  findExisting: script(packageQueries, FIND_EXISTING),
  /** Reports a host's package version and modules. */
  installation: script(packageQueries, INSTALLATION),
  /** Checks that installing the packages does not upgrade an existing server or its data. */
  upgradeCheck: script(packageQueries, upgradeCheck),
  /** Checks that the installed version is supported. */
  versionCheck: script(packageQueries, VERSION_CHECK),
});

/** The scripts that depend on the package manager. */
export type PackageScripts = ReturnType<typeof packageScripts>;

const DEBIAN_QUERIES = programText(new URL('./shell/packages-debian.sh', import.meta.url));

export const DEBIAN_SCRIPTS = packageScripts(
  DEBIAN_QUERIES,
  programText(new URL('./shell/upgrade.sh', import.meta.url)),
);
export const RHEL_SCRIPTS = packageScripts(
  rhelScript(programText(new URL('./shell/packages-rhel.sh', import.meta.url))),
  programText(new URL('./shell/upgrade-rhel.sh', import.meta.url)),
);

/** Writes apt's pin for the installed major version. */
export const pinScript = script(DEBIAN_QUERIES, programText(new URL('./shell/pin.sh', import.meta.url)));
/** Sends a command to a server or sentinel. */
export const askScript = script(programText(new URL('./shell/ask.sh', import.meta.url)));
/** The commands of the server's unit and its start guard. */
export const startScript = script(programText(new URL('./shell/start.sh', import.meta.url)));
/** Keeps the documented command `ENGINE-data check` working. */
export const dataScript: Script = (engine) => `#!/bin/sh\nexec ${MEMBER_PROGRAMS[engine].path} "$@"\n`;
/** Checks that a joining host loads only the primary's modules. */
export const extraModulesScript = script(programText(new URL('./shell/extra-modules.sh', import.meta.url)));
/** Sends a plan's request to a server or sentinel. */
export const queryScript = script(ASK_INSTALLED, programText(new URL('./shell/query.sh', import.meta.url)));
/** Checks that systemd also knows RHEL's unit by Debian's name. */
export const hasUnitAliasScript = script(programText(new URL('./shell/has-unit-alias.sh', import.meta.url)));

/** Runs several commands, and reports each one's exit code. */
export const BATCH_PROGRAM = programText(new URL('./shell/batch.sh', import.meta.url));
/** Checks whether a host's existing data has been adopted. */
export const IS_ADOPTED_PROGRAM = programText(new URL('./shell/is-adopted.sh', import.meta.url));
/** Checks that a directory is missing, or writable by the given user or group. */
export const IS_WRITABLE_PROGRAM = programText(new URL('./shell/is-writable.sh', import.meta.url));
/** Gives a directory to the given user, with permission to write. */
export const MAKE_WRITABLE_PROGRAM = programText(new URL('./shell/make-writable.sh', import.meta.url));
/** Checks that the kernel allows the required listen backlog. */
export const BACKLOG_CHECK_PROGRAM = programText(new URL('./shell/backlog.sh', import.meta.url));
/** Checks that the files of Redis and Sentinel can store the site's passwords. */
export const PASSWORD_CHECK_PROGRAM = programText(new URL('./shell/password-characters.sh', import.meta.url));
/** Checks that, and that a member of a replicated cluster already accepts the site's password. */
export const REPLICATED_PASSWORD_CHECK_PROGRAM = shellScript(
  'set -e',
  PASSWORD_CHECK_PROGRAM,
  new URL('./shell/password-accepted.sh', import.meta.url),
);
