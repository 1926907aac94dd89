import { command, containsSecret, type Declared, environmentFile, programText } from '@rolecall/roles';
import { KEY_FUNCTIONS, KEY_SOURCE } from './inspect-settings.ts';
import type { Params } from './params.ts';

type KeyParams = Pick<Params, 'settings' | 'allowKeyChange'>;

export const KMS_KEY_PROGRAM = `${KEY_FUNCTIONS}\n${programText(new URL('./kms-key.sh', import.meta.url))}`;

const task = (name: string) => ['sh', '-c', KMS_KEY_PROGRAM, 'kms-key', name];

const mayHaveKeyFile = ({ settings }: KeyParams): boolean =>
  'MINIO_KMS_SECRET_KEY_FILE' in settings || 'MINIO_CONFIG_ENV_FILE' in settings;

function keyCheck({ settings }: KeyParams) {
  const sources = Object.entries(settings).filter(([name]) => name === 'MINIO_KMS_SECRET_KEY' || KEY_SOURCE.test(name));
  const environment = { SETTINGS: environmentFile(Object.fromEntries(sources)) };
  return { argv: task('check'), environment, onInterrupted: 'rerun' as const };
}

/** Runs while a host is staged, before any member has changed. */
export const checkSecretKey = (params: KeyParams): readonly Declared[] =>
  containsSecret(params.settings.MINIO_KMS_SECRET_KEY ?? '') && !params.allowKeyChange
    ? [command('check the KMS key in the secret', { ...keyCheck(params), changesNothing: true })]
    : [];

/** Another role may overwrite the file after the plan has checked it. Declare this before the settings. */
export const checkKeyFile = (params: KeyParams): readonly Declared[] =>
  mayHaveKeyFile(params) && !params.allowKeyChange
    ? [command('check the KMS key in its file', { ...keyCheck(params), unless: task('check') })]
    : [];

/** Declare this after the service, so that a key with which MinIO cannot start is not recorded. */
export const recordKeyFile = (params: KeyParams): readonly Declared[] =>
  mayHaveKeyFile(params)
    ? [
        command('record the hash of the KMS key', {
          argv: task('record'),
          unless: task('is-recorded'),
          onInterrupted: 'rerun',
        }),
      ]
    : [];
