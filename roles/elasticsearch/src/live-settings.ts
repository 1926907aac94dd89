import { containsSecret, type Declared, liveSettings, programText } from '@rolecall/roles';
import { withClient } from './member-program.ts';
import { type Params, repositorySettings } from './params.ts';

export const PRINT_SETTINGS = withClient(programText(new URL('./live-settings.sh', import.meta.url)));

/** Settings that may be secret, or that the server hides from its API. */
const HIDDEN =
  /pass|secret|token|\.ssl\.|^xpack\.(security|notification|monitoring\.exporters)\.|^plugins\.security\.|^(s3|gcs|azure)\.client\./;

/** Returns nested settings under dotted names, with lists joined by commas. The server accepts either form. */
export function flatten(settings: object, prefix = ''): readonly (readonly [name: string, value: string])[] {
  return Object.entries(settings).flatMap(([name, value]) => {
    if (value === null) return [];
    if (typeof value === 'object' && !Array.isArray(value)) return flatten(value, `${prefix}${name}.`);
    return [[prefix + name, String(value)] as const];
  });
}

/** The server expands `${…}`, so those values cannot be compared either. */
const isComparable = ([name, value]: readonly [string, string]): boolean =>
  !HIDDEN.test(name) && !containsSecret(value) && !value.includes('${');

/** Spells the site's settings as live-settings.sh does. */
export const expectedSettings = (params: Params): Record<string, string> =>
  Object.fromEntries(
    flatten({ ...params.settings, ...repositorySettings(params) })
      .filter(isComparable)
      .map(([name, value]) => [name, JSON.stringify(value).slice(1, -1).toLowerCase()]),
  );

/** Even if a value cannot be compared, a cluster setting with the same name shows that it is overridden. */
export function settingsCheck(params: Params): { expected: Record<string, string>; command: readonly string[] } {
  const unread = flatten(params.settings).flatMap((setting) => (isComparable(setting) ? [] : [setting[0]]));
  return {
    expected: { ...expectedSettings(params), ...Object.fromEntries(unread.map((name) => [name, 'UNREAD'])) },
    command: [...PRINT_SETTINGS, ...unread],
  };
}

export const settingsInEffect = (params: Params): Declared =>
  liveSettings('elasticsearch', {
    ...settingsCheck(params),
    waitingFor: 'a restart of elasticsearch',
  });

const unverifiedIn = (settings: Params['settings'] = {}): readonly string[] =>
  Object.keys(settings).filter((name) => !flatten({ [name]: settings[name] }).every(isComparable));

/** Lists the settings whose values are not compared, so that plans can report changes to them. */
export function unverified({ settings, nodes }: Pick<Params, 'settings' | 'nodes'>): {
  readonly unverifiedSettings?: readonly (string | readonly string[])[];
} {
  const perNode = Object.entries(nodes).flatMap(([host, node]) =>
    unverifiedIn(node.settings).map((name) => ['nodes', host, 'settings', name]),
  );
  const unverifiedSettings = [...unverifiedIn(settings), ...perNode];
  return unverifiedSettings.length === 0 ? {} : { unverifiedSettings };
}
