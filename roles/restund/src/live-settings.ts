import { type Declared, liveSettings, programText } from '@rolecall/roles';
import type { Params } from './params.ts';

export const PROGRAM = programText(new URL('./live-settings.sh', import.meta.url));

/** Reads back what the relay's process shows. The servers report other values only on an admin port, which is off. */
export function relaySettings(uid: number, { server, port, tls, openFiles, settings }: Params): Declared {
  const options = server === 'coturn' ? Object.keys(settings) : [];
  return liveSettings('restund', {
    expected: {
      port: `${port}`,
      ...(tls && { 'tls.port': `${tls.port}` }),
      openFiles: `${openFiles}`,
      ...Object.fromEntries(options.map((name) => [`settings.${name}`, 'accepted'])),
    },
    command: ['sh', '-c', PROGRAM, 'live-settings', `${uid}`, `${port}`, `${tls?.port ?? 'none'}`, ...options],
    waitingFor: 'an apply with --restart restund',
  });
}
