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

/** Spells the site's settings as live-settings.sh does. The server expands `${…}`, so those cannot be compared. */
export const expectedSettings = (params: Params): Record<string, string> =>
  Object.fromEntries(
    flatten({ ...params.settings, ...repositorySettings(params) })
      .filter(([name, value]) => !HIDDEN.test(name) && !containsSecret(value) && !value.includes('${'))
      .map(([name, value]) => [name, JSON.stringify(value).slice(1, -1).toLowerCase()]),
  );

export const settingsInEffect = (params: Params): Declared =>
  liveSettings('elasticsearch', {
    expected: expectedSettings(params),
    command: PRINT_SETTINGS,
    waitingFor: 'a restart of elasticsearch',
  });
