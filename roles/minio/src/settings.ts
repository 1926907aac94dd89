import { type Answers, ask, refuse, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';
import { SHARED } from './paths.ts';
import type { Decision } from './topology.ts';

/** Variables that lose to the role's own files and options, each with the parameter that has the intended effect. */
const OVERRIDDEN: Readonly<Record<string, string>> = {
  MINIO_ADDRESS: 'port',
  MINIO_VOLUMES: 'drives',
  MINIO_CONFIG: 'pools',
  MINIO_ROOT_USER: 'root',
  MINIO_ROOT_PASSWORD: 'root',
  MINIO_ACCESS_KEY: 'root',
  MINIO_SECRET_KEY: 'root',
};

const UPDATE_WARNING =
  "MinIO asks dl.min.io for new releases at each start. Set settings.MINIO_UPDATE to 'off', which restarts all members";
const KMS_REMOVED =
  'The site no longer sets MINIO_KMS_…, so MinIO cannot read its encrypted data. Put the settings back, or set allowDataLoss: true';

/** Queries a host for the names of its current settings. */
export const askSettingNames = () =>
  ask.command(['cut', '-d=', '-f1', SHARED], {
    reads: 'everything',
    parse: ({ exitCode, stdout }) => (exitCode === 0 ? stdout.trim().split('\n') : undefined),
  });

function overriddenSettings({ settings, memory }: Pick<Params, 'settings' | 'memory'>): readonly string[] {
  return Object.entries({ ...OVERRIDDEN, ...(memory !== undefined && { MINIO_MEMLIMIT: 'memory' }) })
    .filter(([name]) => name in settings)
    .map(([name, parameter]) => `settings.${name} has no effect, because \`${parameter}\` overrides it`);
}

/**
 * Compares the site's settings with those on the members. A cluster that checks for updates keeps doing so, because all
 * members must restart together for a new variable.
 */
export function decideSettings(params: Params, answers: Answers<readonly string[]>) {
  const current = valuesByHost(answers).flatMap(([, names]) => names);
  const declared = Object.keys(params.settings);
  const checksForUpdates = current.length > 0 && ![...current, ...declared].includes('MINIO_UPDATE');
  const hasKms = (names: readonly string[]) => names.some((name) => name.startsWith('MINIO_KMS_'));
  if (hasKms(current) && !hasKms(declared) && !params.allowDataLoss) refuse(KMS_REMOVED);
  const warnings = [...(checksForUpdates ? [UPDATE_WARNING] : []), ...overriddenSettings(params)];
  return { checksForUpdates, warnings };
}

/** Turns the update check off, unless the site or the decision keeps it. */
export const withUpdatesOff = (params: Params, { checksForUpdates }: Decision): Params =>
  checksForUpdates ? params : { ...params, settings: { MINIO_UPDATE: 'off', ...params.settings } };

/** Returns the console's fixed port while the console is off, so that the restart that closes it is announced. */
export function closedConsolePorts({
  MINIO_BROWSER = 'off',
  MINIO_CONSOLE_ADDRESS = '',
}: Params['settings']): readonly string[] {
  const port = /:(\d+)$/.exec(MINIO_CONSOLE_ADDRESS)?.[1];
  return port !== undefined && /^(off|false|f|0|disabled)$/i.test(MINIO_BROWSER) ? [`tcp/${port}`] : [];
}
