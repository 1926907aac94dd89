import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { byLine } from '../file/formats/by-line.ts';
import { equals } from '../file/formats/equals.ts';
import { lastLines, runChecked, succeeded } from '../host/checked.ts';
import { isRhel } from '../host/family.ts';
import { LOCALE_DEFAULTS, LOCALE_LIST, SYSTEMD_LOCALE } from '../host/locations.ts';
import { encodeLossless } from '../host/lossless-text.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readTogether } from '../host/read-each.ts';
import { putFile } from '../host/regular-file.ts';
import { textAt } from '../host/text-at.ts';
import { ended, endOf, textOf as joined, linesOf } from '../host/text-lines.ts';
import type { LocaleParams } from './resource.ts';

export interface LocaleState {
  /** Whether the locale is enabled in /etc/locale.gen. */
  readonly listed: boolean;
  /** Whether the locale is available to programs. */
  readonly generated: boolean;
  /** Set if a package provides the locale. It then stays available, and only `LANG` is managed. */
  readonly packaged?: { readonly isDefault: boolean };
  /** The host's default `LANG`. */
  readonly lang?: string | null;
}

/** Each locale takes seconds to generate, so many locales on a slow machine take minutes. */
const GENERATE_MS = 20 * 60_000;

const variables = byLine(equals);

/** Normalises a locale name to the form that `locale -a` prints: de_DE.utf8. */
const normalize = (name: string): string =>
  name.replace(/\.([^@]+)/, (_, charset: string) => `.${charset.toLowerCase().replaceAll('-', '')}`);

/** Provided by the C library. */
const BUILT_IN = 'C.UTF-8';

const lineOf = ({ name, charset }: LocaleParams): string => `${name} ${charset}`;
const isLine = (text: string, params: LocaleParams): boolean =>
  text
    .replace(/^\s*#\s*/, '')
    .trim()
    .split(/\s+/)
    .join(' ') === lineOf(params);
const isListed = (text: string, params: LocaleParams): boolean =>
  linesOf(text).some((line) => !line.text.trim().startsWith('#') && isLine(line.text, params));

/** Whether a line enables the same locale with another character set. locale-gen would build only one of the two. */
const isOtherCharset = (text: string, params: LocaleParams): boolean =>
  text.trim().split(/\s+/)[0] === params.name && !isLine(text, params);
const hasOtherCharset = (text: string, params: LocaleParams): boolean =>
  linesOf(text).some((line) => isOtherCharset(line.text, params));

async function generated(host: Host): Promise<ReadonlySet<string>> {
  const completed = await host.query(['locale', '-a']);
  if (succeeded(completed)) return new Set(completed.stdout.split('\n').map((line) => normalize(line.trim())));
  throw new ResourceError('no_locales', `the locales could not be listed: ${lastLines(completed).at(-1) ?? ''}`);
}

async function defaultsPath(host: Host): Promise<string> {
  if (await isRhel(host)) return SYSTEMD_LOCALE;
  const { target } = (await host.stat(LOCALE_DEFAULTS)) ?? {};
  return target === '../locale.conf' || target === SYSTEMD_LOCALE ? SYSTEMD_LOCALE : LOCALE_DEFAULTS;
}

async function currentLang(host: Host): Promise<string | null> {
  const found = variables.find((await textAt(host, await defaultsPath(host))) ?? '', 'LANG');
  return typeof found === 'string' ? found : null;
}

async function read(host: Host, wanted: readonly LocaleParams[]): Promise<readonly Observed<LocaleState>[]> {
  const [list, available, lang] = [await textAt(host, LOCALE_LIST), await generated(host), await currentLang(host)];
  if (await isRhel(host)) {
    return wanted.map(({ name }) => ({
      is: 'present',
      state: { listed: true, generated: available.has(normalize(name)), lang, packaged: { isDefault: lang === name } },
    }));
  }
  return wanted.map((params) => ({
    is: 'present',
    state:
      params.name === BUILT_IN
        ? { listed: lang === BUILT_IN, generated: false, lang }
        : { listed: isListed(list ?? '', params), generated: available.has(normalize(params.name)), lang },
  }));
}

/** Returns the list with this locale enabled or commented out. */
function withLine(text: string, params: LocaleParams, listed: boolean): string {
  const lines = linesOf(text).map((line) =>
    listed && isOtherCharset(line.text, params) ? { ...line, text: `# ${line.text}` } : line,
  );
  const newLine = { text: `${listed ? '' : '# '}${lineOf(params)}`, end: endOf(lines) };
  const first = lines.findIndex((line) => isLine(line.text, params));
  if (first === -1) return joined(listed ? [...ended(lines), newLine] : lines);
  return joined(
    lines.flatMap((line, index) => (index === first ? [newLine] : isLine(line.text, params) ? [] : [line])),
  );
}

async function put(host: Host, path: string, before: string | undefined, after: string): Promise<void> {
  if (after === (before ?? '')) return;
  await putFile(host, path, { content: encodeLossless(after), owner: 'root', group: 'root', mode: 0o644 });
}

async function generate(host: Host, names: readonly string[]): Promise<void> {
  const what = `the locale ${names.join(', ')} could not be generated`;
  const command = { argv: ['locale-gen'], timeoutMs: GENERATE_MS };
  await runChecked(host, what, command, 'Look up its name and character set in /usr/share/i18n/SUPPORTED.');
}

async function requireList(host: Host): Promise<string> {
  const list = await textAt(host, LOCALE_LIST);
  if (list !== undefined) return list;
  throw new ResourceError('no_locales', `cannot generate locales: ${LOCALE_LIST} does not exist.`, {
    hint: "Declare pkg('locales') before it.",
  });
}

async function requireLangpacks(host: Host, all: readonly LocaleParams[]): Promise<void> {
  const available = await generated(host);
  const missing = all.find(({ name }) => !available.has(normalize(name)));
  if (missing === undefined) return;
  throw new ResourceError('no_locales', `the locale ${missing.name} is not installed.`, {
    hint: `Declare pkg('glibc-langpack-${missing.name.split(/[_.@]/)[0]}') before it.`,
    concerns: [missing],
  });
}

/** Enables all the locales, then runs locale-gen once if any is missing. */
async function enableLocales(host: Host, all: readonly LocaleParams[]): Promise<void> {
  if (all.length === 0) return;
  if (await isRhel(host)) return requireLangpacks(host, all);
  const list = await requireList(host);
  await put(
    host,
    LOCALE_LIST,
    list,
    all.reduce((text, params) => withLine(text, params, true), list),
  );
  const available = await generated(host);
  const missing = all
    .filter((params) => !available.has(normalize(params.name)) || hasOtherCharset(list, params))
    .map(({ name }) => name);
  if (missing.length > 0) await generate(host, missing);
}

async function write(host: Host, all: readonly LocaleParams[]): Promise<void> {
  await enableLocales(
    host,
    all.filter(({ name }) => name !== BUILT_IN),
  );
  const lang = all.find((params) => params.default)?.name;
  if (lang === undefined) return;
  const path = await defaultsPath(host);
  const defaults = await textAt(host, path);
  await put(host, path, defaults, variables.set(defaults ?? '', { LANG: lang }));
}

async function remove(host: Host, params: LocaleParams): Promise<void> {
  const path = await defaultsPath(host);
  const [list, defaults] = [await textAt(host, LOCALE_LIST), await textAt(host, path)];
  if (defaults !== undefined && variables.find(defaults, 'LANG') === params.name) {
    await put(host, path, defaults, variables.remove(defaults, ['LANG'], true));
  }
  if (list === undefined || !isListed(list, params)) return;
  await put(host, LOCALE_LIST, list, withLine(list, params, false));
  await generate(host, [params.name]);
}

/** Manages locales through Debian's /etc/locale.gen. */
export const localeProvider: Provider<LocaleParams, LocaleState> = {
  simulates: true,
  want: ({ name, default: isDefault }) => ({
    ...(name === BUILT_IN ? {} : { listed: true, generated: true }),
    ...(isDefault ? { lang: name } : {}),
  }),
  read: (host, wanted) => readTogether(wanted, (all) => read(host, all)),
  together: true,
  write: (host, changes) =>
    write(
      host,
      changes.map(({ params }) => params),
    ),
  footprint: ({ name }) =>
    name === BUILT_IN
      ? { paths: [LOCALE_DEFAULTS] }
      : { paths: [LOCALE_LIST], needs: { path: LOCALE_LIST, packageName: 'locales', onlyOnDebian: true } },
  gone: ({ listed, generated: isGenerated, packaged }) =>
    packaged === undefined ? !listed && !isGenerated : !packaged.isDefault,
  remove,
  capture: async (host) => ({ paths: await capturePaths(host, [LOCALE_LIST, await defaultsPath(host)]) }),
  async restore(host, params, { paths = {} }) {
    const before = await textAt(host, LOCALE_LIST);
    await restorePaths(host, paths);
    if ((await textAt(host, LOCALE_LIST)) !== before) await generate(host, [params.name]);
  },
};
