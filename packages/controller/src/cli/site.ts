import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Finding, Sha256 } from '@rolecall/protocol';
import { bundleSite } from '../site/bundle/bundle-site.ts';
import type { Looks } from '../site/content-cache.ts';
import { checkTypes } from '../site/types/check-types.ts';
import type { Client } from './client/client.ts';
import type { Context } from './context.ts';
import { sendAhead, storeBundle } from './send-bundle.ts';
import { givenBy, type ParameterOptions } from './site-parameters.ts';
import { showSource } from './views/place.ts';

/** A site on its way to the controller: stored there under its hash, or what is wrong with it. */
export type Brought =
  | { readonly ok: true; readonly bundle: Sha256 }
  | { readonly ok: false; readonly findings: readonly Finding[] };

/** The file of a site in its folder, as `init` makes it. */
const IN_FOLDER = 'site.ts';

const SOURCE = /\.[cm]?[jt]sx?$/;

/** The argument of every command that takes a site. */
export const SITE_ARGUMENT = ['[site]', `the site file or its folder; without it ./${IN_FOLDER}`] as const;

/** The file that is meant: of a folder its site, and where nothing is named the site of this folder. */
export const siteFile = (given = '.'): string =>
  statSync(given, { throwIfNoEntry: false })?.isDirectory() === true ? join(given, IN_FOLDER) : given;

/**
 * Bundles a site with its parameters and checks its types at the same time (both cached by content), and stores the bundle where it is missing. Hints
 * are printed. Without options it uses no role, as in `bundleSite`. With `preload` the controller starts on the bundle while the types are checked.
 */
export async function bringSite(
  client: Client,
  context: Context,
  given: string | undefined,
  options: ParameterOptions | null,
  { preload = false } = {},
): Promise<Brought> {
  const path = siteFile(given);
  if (path !== given && !existsSync(path)) return { ok: false, findings: [noSite(given)] };
  if (existsSync(path) && !SOURCE.test(path)) return { ok: false, findings: [noSource(path)] };
  const looks: Looks = new Map();
  const [bundling, checking] = [bundleSite(path, options && givenBy(options), looks), checkTypes(path, looks)];
  using ahead = preload ? await sendAhead(client, bundling, checking) : undefined;
  const [bundled, types] = await Promise.all([bundling, checking]);
  if (bundled.ok) printFindings(bundled.hints, context);
  const findings = [...types, ...(bundled.ok ? [] : bundled.findings)];
  if (findings.length > 0 || !bundled.ok) return { ok: false, findings };
  await (ahead?.stored ?? storeBundle(client, bundled));
  return { ok: true, bundle: bundled.hash };
}

const noSite = (folder: string | undefined): Finding => ({
  code: 'no_site',
  message:
    folder === undefined
      ? `there is no ./${IN_FOLDER} here: name the site, or start one with controller init FOLDER`
      : `${folder} is a folder without a ${IN_FOLDER}: name the file, or start a site with controller init ${folder}`,
  at: null,
});

const noSource = (path: string): Finding => ({
  code: 'no_site',
  message: `${path} is no site: a site is a TypeScript file, such as ${IN_FOLDER}`,
  at: null,
});

/** One line for each finding, `FILE:LINE:COLUMN: what`. */
export function printFindings(findings: readonly Finding[], { stderr }: Context): void {
  for (const { message, at } of findings) stderr.write(`${at === null ? '' : `${showSource(at)}: `}${message}\n`);
}
