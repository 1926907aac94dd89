import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { checkSource } from '@rolecall/compiler/check-types';
import type { StatCache } from '@rolecall/compiler/content-cache';
import type { Finding, Sha256 } from '@rolecall/protocol';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { Client } from './client/client.ts';
import type { Context } from './context.ts';
import { pasteable, rememberSite } from './hints/pasteable.ts';
import { mergeSiteParameters, type ParameterOptions } from './options/site-parameters.ts';
import { sendAhead, storeBundle } from './send-bundle.ts';
import { lap } from './stopwatch.ts';
import { showSource } from './views/source-location.ts';
import { logOf, report } from './warn.ts';

/** Result of uploading a site: the hash of its bundle, or its errors. */
export type UploadedSite =
  { readonly ok: true; readonly bundle: Sha256 } | { readonly ok: false; readonly findings: readonly Finding[] };

/** Default name of the site file, as created by `init`. */
const DEFAULT_SITE_FILE = 'site.ts';

const SOURCE = /\.[cm]?[jt]sx?$/;

/** The site argument, shared by all commands that take one. */
export const SITE_ARGUMENT = ['[site]', `the site file or directory (default: ./${DEFAULT_SITE_FILE})`] as const;

/** Resolves the site argument to a file. A directory means its `site.ts`, and the default is the current directory. */
export const siteFile = (given = '.'): string =>
  statSync(given, { throwIfNoEntry: false })?.isDirectory() === true ? join(given, DEFAULT_SITE_FILE) : given;

/**
 * Bundles and type-checks a site concurrently (both cached by content), holds its warnings in the log, and uploads the bundle if the
 * controller does not have it. If `options` is null, the bundle uses no roles; see `bundleSite`. With `preload`, the
 * controller starts loading the bundle during type checking.
 */
export async function uploadSite(
  client: Client,
  context: Context,
  given: string | undefined,
  options: ParameterOptions | null,
  { preload = false, withoutLock = false } = {},
): Promise<UploadedSite> {
  const path = siteFile(given);
  if (path !== given && !existsSync(path)) return { ok: false, findings: [noSite(given)] };
  if (existsSync(path) && !SOURCE.test(path)) return { ok: false, findings: [noSource(path)] };
  rememberSite(path, mergeSiteParameters(options ?? {}));
  lap('start-up');
  const looks: StatCache = new Map();
  const [bundling, checking] = [
    bundleSite(path, options && mergeSiteParameters(options), looks, withoutLock).finally(() => lap('bundling')),
    checkSource(path, looks),
  ];
  using ahead = preload ? await sendAhead(client, bundling, checking) : undefined;
  const [bundled, { findings: types, warnings }] = await Promise.all([bundling, checking]);
  lap('type check');
  logOf(context).hold(path, [...(bundled.ok ? bundled.hints : []), ...warnings]);
  const findings = [...types, ...(bundled.ok ? [] : bundled.findings)];
  if (findings.length > 0 || !bundled.ok) return { ok: false, findings };
  await (ahead?.stored ?? storeBundle(client, bundled));
  lap('upload');
  return { ok: true, bundle: bundled.hash };
}

const noSite = (dir: string | undefined): Finding => ({
  code: 'no_site',
  message:
    dir === undefined
      ? `./${DEFAULT_SITE_FILE} not found; specify a site, or create one with controller init mysite`
      : `${DEFAULT_SITE_FILE} not found in ${dir}; specify the file, or create a site with controller init ${quoteIfNeeded(dir)}`,
  at: null,
});

const noSource = (path: string): Finding => ({
  code: 'no_site',
  message: `${path} is not a site: expected a TypeScript file, such as ${DEFAULT_SITE_FILE}`,
  at: null,
});

/** Prints one `FILE:LINE:COLUMN: message [code]` line per error, after the compiler's warnings, which may explain them. */
export function printFindings(findings: readonly Finding[], context: Context): void {
  if (findings.length > 0) report(context, logOf(context).release());
  for (const { code, message, at } of findings)
    context.stderr.write(`${at === null ? '' : `${showSource(at)}: `}${pasteable(message)} [${code}]\n`);
}
