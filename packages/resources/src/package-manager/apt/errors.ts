import { ResourceError } from '../../contract/error.ts';
import type { Completed, Host } from '../../contract/host.ts';
import { commandFailed, lastLines } from '../../host/checked.ts';
import type { PackageSpec } from '../manager.ts';
import { missingPackageHint } from './missing-hint.ts';

/** apt errors for a package that is not in the lists, and for one that is listed but no longer on the server. */
const NOT_FOUND =
  /Unable to locate package (\S+)|Package '?(\S+?)'? has no installation candidate|Version '\S+' for '(\S+)' was not found/;
const STALE = /Failed to fetch|404 +Not Found|Unable to fetch some archives/;
const VIRTUAL = /Note, selecting '(\S+)' instead of '(\S+)'|Package '(\S+)' has no installation candidate/g;
/** Captures the package whose scripts or files made dpkg fail. */
const BROKEN = /error processing (?:package|archive) (?:\S*\/)?([a-z0-9][a-z0-9.+-]+)/;

const HELD = /held packages will be changed:((?:\n +\S.*)+)/i;
/** Keeps the hint short. The next attempt names the others. */
const MAX_HELD = 20;

/** A finished `apt-get` command. */
export interface Attempt {
  readonly what: string;
  readonly argv: readonly string[];
  readonly packages: readonly PackageSpec[];
  readonly completed: Completed;
}

const outputOf = ({ stdout, stderr }: Completed): string => `${stdout}\n${stderr}`;

const named = (packages: readonly PackageSpec[], name: string | undefined): readonly PackageSpec[] | undefined => {
  const matches = packages.filter((spec) => spec.name.split(':')[0] === name?.split(':')[0]);
  return matches.length === 0 ? undefined : matches;
};

function hintFor(output: string): string | undefined {
  const held = HELD.exec(output)?.[1]?.trim().split(/\s+/).slice(0, MAX_HELD).join(' ');
  if (held !== undefined && /--allow-change-held-packages/.test(output))
    return `A package is on hold. Declare \`hold\` for it, or run "apt-mark unhold ${held}" on the host.`;
  if (/\/dev\/tty/.test(output))
    return 'A script in the package prompts for input, but there is no terminal. Provide the answer in advance, or install the package manually once.';
  const [, damaged] = /The package (\S+) needs to be reinstalled/.exec(output) ?? [];
  if (damaged !== undefined)
    return `No repository offers ${damaged}. Reinstall it with "dpkg -i", or run "dpkg --remove --force-remove-reinstreq ${damaged}".`;
  if (/--fix-broken/.test(output)) return 'The host has broken dependencies. Run "apt-get check" there for details.';
  return undefined;
}

export const needsRefresh = (error: unknown): boolean =>
  error instanceof ResourceError &&
  (error.code === 'package_not_found' || (error.lastLines ?? []).some((line) => STALE.test(line)));

/** Builds the error for a failed `apt-get` command. */
export async function failureOf(host: Host, { what, argv, packages, completed }: Attempt): Promise<ResourceError> {
  const output = outputOf(completed);
  const [, ...names] = NOT_FOUND.exec(output) ?? [];
  const missing = names.find((name) => name !== undefined)?.replace(/[.,]$/, '');
  if (missing === undefined)
    return commandFailed(what, argv, completed, hintFor(output), named(packages, BROKEN.exec(output)?.[1]));
  const concerns = named(packages, missing);
  const hint = await missingPackageHint(host, concerns?.[0] ?? { name: missing });
  return new ResourceError('package_not_found', `${what}: apt cannot find the package or version: ${missing}.`, {
    command: argv,
    lastLines: lastLines(completed),
    concerns,
    hint:
      hint ??
      'The lists were just refreshed with "apt-get update". Check the name, the version and the sources in /etc/apt.',
  });
}

/** Throws if a requested package is virtual, unless it is `allowed` to be and apt has chosen its provider. */
export function rejectVirtual({ what, argv, packages, completed }: Attempt, allowed: readonly string[] = []): void {
  for (const [, provider, resolved, ambiguous] of outputOf(completed).matchAll(VIRTUAL)) {
    const name = resolved ?? ambiguous;
    if (resolved === undefined && !outputOf(completed).includes(`Package ${name} is a virtual package`)) continue;
    if (resolved !== undefined && allowed.includes(resolved)) continue;
    if (!packages.some((spec) => spec.name === name)) continue;
    throw new ResourceError('package_virtual', `${what}: ${name} is a virtual package.`, {
      command: argv,
      lastLines: lastLines(completed),
      concerns: named(packages, name),
      hint: `Name the package that provides it${provider === undefined ? '' : `, such as ${provider}`}.`,
    });
  }
}
