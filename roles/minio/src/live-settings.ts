import { containsSecret, type Declared, liveSettings, programText } from '@rolecall/roles';
import { ENVIRONMENT_FUNCTIONS } from './inspect-settings.ts';
import type { Params } from './params.ts';

export const PROGRAM = `${ENVIRONMENT_FUNCTIONS}\n${programText(new URL('./live-settings.sh', import.meta.url))}`;
/** A hand-made drop-in may give these a value that must not be displayed. */
const SENSITIVE = /PASSW|SECRET|TOKEN|KEY|_STRING/;

/** Reads the settings back. The environment takes precedence over the configuration that MinIO stores itself. */
export function serverSettings({ settings, openFiles }: Params): Declared {
  const visible = Object.entries(settings).filter(([name, value]) => !SENSITIVE.test(name) && !containsSecret(value));
  const hidden = Object.keys(settings).filter((name) => !visible.some(([other]) => other === name));
  return liveSettings('minio', {
    expected: {
      openFiles: `${openFiles}`,
      ...Object.fromEntries(visible),
      ...Object.fromEntries(hidden.map((name) => [name, 'declared'])),
    },
    command: ['sh', '-c', PROGRAM, 'live-settings', ...visible.map(([name]) => name), '--', ...hidden],
    ...(hidden.length > 0 && {
      environment: Object.fromEntries(hidden.map((name) => [`DECLARED_${name}`, settings[name] ?? ''])),
    }),
    waitingFor:
      'a restart of minio, unless a drop-in (systemctl cat minio), its environment file or a limit of the host overrides it',
  });
}
