import { type Answers, type DiagnosticText, diagnostic, refuse, valuesByHost } from '@rolecall/roles';
import { type Inspected, keepsKey } from './inspect-settings.ts';
import type { Params } from './params.ts';
import { SHARED } from './paths.ts';
import type { Decision } from './topology.ts';
import { isUnverified, truncationWarnings } from './variables.ts';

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

const UPDATE_NOTE = diagnostic('update_check_enabled', 'MinIO asks dl.min.io for new releases at each start');

/** The trial server has no encrypted data, so it starts with any key. */
function refuseKeyChange(params: Params, answers: Answers<Inspected>): void {
  const [host] = valuesByHost(answers).find(([, member]) => !keepsKey(member, params)) ?? [];
  if (host === undefined || params.allowKeyChange) return;
  refuse(
    `the settings or their files remove or replace the KMS key on ${host}, so MinIO could not read its encrypted data. Put the key back, or set allowKeyChange: true`,
  );
}

/** Without this, a cluster that cannot be inspected would count as new. `members` has the answers to another query. */
export function requireSettings(answers: Answers<Inspected>, members: Answers<unknown>): void {
  const [host] = valuesByHost(members)[0] ?? [];
  if (host !== undefined && valuesByHost(answers).length === 0)
    refuse(`cannot read MinIO's settings on ${host}. Check ${SHARED} and the files that it names, and try again`);
}

function overriddenSettings({ settings, memory }: Pick<Params, 'settings' | 'memory'>): readonly DiagnosticText[] {
  return Object.entries({ ...OVERRIDDEN, ...(memory !== undefined && { MINIO_MEMLIMIT: 'memory' }) })
    .filter(([name]) => name in settings)
    .map(([name, parameter]) =>
      diagnostic(
        'setting_not_in_effect',
        `settings.${name} has no effect, because \`${parameter}\` overrides it`,
        'remove it from `settings`',
      ),
    );
}

/**
 * Compares the site's settings with those on the members. A cluster that checks for updates keeps doing so, because all
 * members must restart together for a new variable.
 */
export function decideSettings(params: Params, answers: Answers<Inspected>) {
  refuseKeyChange(params, answers);
  const current = valuesByHost(answers).flatMap(([, { names }]) => names);
  const declared = Object.keys(params.settings);
  const checksForUpdates = current.length > 0 && ![...current, ...declared].includes('MINIO_UPDATE');
  const warnings = [
    ...(checksForUpdates ? [UPDATE_NOTE] : []),
    ...overriddenSettings(params),
    ...truncationWarnings(declared),
  ];
  return { checksForUpdates, warnings, unverified: declared.filter(isUnverified) };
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
