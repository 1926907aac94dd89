import { type DataSet, type Declared, type HostContext, unit } from '@rolecall/roles';
import type { Params } from './params.ts';
import { dataOf } from './paths.ts';

/** The caches of pip and npm are not data. The guard's stamp counts, so that a server may delete its last file. */
const HAS_DATA = 'ls -A -I lost+found -I .cache -I .npm "$1/" | grep -q .';

/** Guards the server's directory once the server has written to it. */
export function data({ use, params }: HostContext<Params>): DataSet | null {
  if (params.ephemeral) return null;
  const path = dataOf(use);
  return {
    name: `app-${use}`,
    unit: `${use}.service`,
    paths: [path],
    hasData: ['sh', '-c', HAS_DATA, 'has-data', path],
    advice: `Mount the data disk again, or restore ${path} from a backup. If its contents are disposable, set \`ephemeral: true\`.`,
  };
}

/**
 * systemd rejects a `StateDirectory` that is a symbolic link, so this replaces it. Unlike a change to the unit, a drop-in
 * does not restart the server.
 */
export function allowLinkedData({ use, params }: HostContext<Params>): readonly Declared[] {
  if (params.ephemeral || /^\s*(StateDirectory|DynamicUser|User|Group)/m.test(params.raw)) return [];
  const path = dataOf(use);
  const content = `[Service]\nStateDirectory=\nReadWritePaths=${path}\nEnvironment=STATE_DIRECTORY=${path}\n`;
  return [unit(`${use}.service`, { dropIn: 'data', content })];
}
