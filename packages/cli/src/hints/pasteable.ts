// The controller, agents and roles suggest commands without knowing how the user invoked this one.
import { existsSync } from 'node:fs';
import { printable } from '@rolecall/protocol/printable';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { Command } from 'commander';
import { HINT_START } from './find-hints.ts';

/** The arguments that a suggested command inherits from the running one, already quoted. */
export interface Invocation {
  readonly commands: readonly string[];
  /** Global options that select the controller. */
  readonly connection: readonly string[];
  readonly data: readonly string[];
  readonly isStandalone: boolean;
  /** `--ssh` or `--local`, with the options that go with it. */
  readonly transport: readonly string[];
  readonly image: readonly string[];
  /** The site file with its parameters, or empty if there is none. */
  readonly site: readonly string[];
}

const TRANSPORT = [
  'ssh',
  'local',
  'host',
  'inventory',
  'vaultPasswordFile',
  'user',
  'sshConfig',
  'acceptNewHostKeys',
  'askPassword',
  'askSudoPassword',
  'sudoPasswordFile',
];
const HAVE_TRANSPORT = ['plan', 'apply', 'rollback', 'destroy'];
const NEED_NO_CONTROLLER = ['init', 'test', 'completion', 'login', 'contexts', 'relay'];
const START_A_CONTROLLER = ['serve', 'install'];
/** These commands only make sense for a controller that keeps running. */
export const NEED_A_SERVER: readonly string[] = [...START_A_CONTROLLER, 'web', 'enroll', 'login'];

/** A placeholder for the site file. In other commands, SITE is a name. */
export const SITE_FILE =
  /(?<=controller (?:plan|apply|preflight|destroy|artifacts lock) |controller \w+ [\w@. -]+ --site )(?:SITE|FILE)\b/g;

/** An option's quoted value is the user's text, even if it looks like a command. */
const QUOTED_VALUE = /--[a-z-]+ (?:[^\s=']+=)?(?:'[^']*'|\\')+/g;
/** Introduces a command that the user's own token may not run. */
const FOR_SOMEONE_ELSE = /\b(?:an admin|another operator)[a-z :`]{1,20}$/i;

const isInValue = (text: string, at: number): boolean =>
  [...text.matchAll(QUOTED_VALUE)].some(({ 0: value, index }) => index < at && at < index + value.length);

const quote = (value: unknown): string => quoteIfNeeded(printable(String(value)));

function argumentsFor(command: Command, names: readonly string[]): readonly string[] {
  return names.flatMap((name) => {
    const flag = command.options.find((option) => option.attributeName() === name)?.long;
    const values: unknown[] = [command.getOptionValue(name) ?? []].flat();
    return values.map((value) => (value === true ? `${flag}` : `${flag} ${quote(value)}`));
  });
}

/** Hints end up in CI logs, so this omits a URL's password, and a token that was passed instead of its file. */
function connectionOf(program: Command): readonly string[] {
  const token = existsSync(program.opts().tokenFile ?? '') ? ['tokenFile'] : [];
  return argumentsFor(program, ['controller', 'context', ...token, 'ca']).map((option) =>
    option.replace(/(?<=:\/\/)[^/]*@/g, ''),
  );
}

/** Describes a command line that has been parsed. */
export function invocationOf(program: Command, command: Command): Invocation {
  const { ssh, local, markdown } = command.opts();
  const isDirect = HAVE_TRANSPORT.includes(command.name()) && (ssh ?? local) === true;
  const data = argumentsFor(command.opts().data === undefined ? program : command, ['data']);
  return {
    commands: program.commands.map((known) => known.name()),
    // The readers of a pull request have their own logins.
    connection: markdown === true ? [] : connectionOf(program),
    data,
    isStandalone: isDirect || program.opts().standalone === true,
    // With --local, an inventory and a user can only belong to a playbook.
    transport: isDirect
      ? argumentsFor(command, ssh ? TRANSPORT : TRANSPORT.filter((name) => /^(local|host)$|sudo/i.test(name)))
      : [],
    image: argumentsFor(command, ['image']),
    site: [],
  };
}

function completeStart(name: string, invocation: Invocation): readonly string[] | undefined {
  const { commands, connection, data, isStandalone, transport, image } = invocation;
  if (!commands.includes(name) || NEED_NO_CONTROLLER.includes(name)) return undefined;
  if (isStandalone && (NEED_A_SERVER.includes(name) || name.startsWith('ansible'))) return undefined;
  if (START_A_CONTROLLER.includes(name)) return [...data, name];
  if (transport.length > 0 && HAVE_TRANSPORT.includes(name))
    return [...data, name, ...transport, ...(name === 'apply' ? image : [])];
  return [...connection, ...data, ...(isStandalone ? ['--standalone'] : []), name];
}

/** A run does not record its site's file, so a command such as `runs show` can only assume the default. */
function fillSite(message: string, { site }: Invocation): string {
  const filled = message.replace(SITE_FILE, (placeholder, at: number) =>
    isInValue(message, at) ? placeholder : site.join(' ') || 'site.ts',
  );
  return filled === message || site.length > 0 ? filled : `(assuming that the site's file is site.ts) ${filled}`;
}

/** Adds an invocation's options and site to the commands that a message suggests. */
export function completeHints(message: string, invocation: Invocation): string {
  return fillSite(message, invocation).replace(HINT_START, (start, name: string, at: number, text: string) => {
    if (isInValue(text, at)) return start;
    // --standalone would start a controller in the directory that has to be empty.
    if (text.startsWith('controller data restore', at)) return start;
    const isOwn = !FOR_SOMEONE_ELSE.test(text.slice(0, at));
    const words = completeStart(name, {
      ...invocation,
      connection: invocation.connection.filter((option) => isOwn || !option.startsWith('--token-file ')),
      isStandalone: invocation.isStandalone || start.includes('--standalone'),
    });
    return words === undefined ? start : `controller ${words.join(' ')}`;
  });
}

/** A process runs one command, so this is shared instead of being passed to every view. */
let current: Invocation | undefined;

/** Turns on `pasteable`. */
export function rememberInvocation(invocation: Invocation): void {
  current = invocation;
}

/** Records the site file that the command works on. */
export function rememberSite(file: string, parameters: Readonly<Record<string, string>>): void {
  const settings = Object.entries(parameters).map(([name, value]) => `--set ${quote(`${name}=${value}`)}`);
  current &&= { ...current, site: [quote(file), ...settings] };
}

/** Completes the hints in a message, once. Never use it on data, such as a file's content or a command's output. */
export const pasteable = (message: string): string =>
  current === undefined ? message : completeHints(message, current);
