import type { DataSet, HostContext } from '@rolecall/roles';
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
