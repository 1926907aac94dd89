import {
  type DataSet,
  type Decided,
  type Declared,
  file,
  type Host,
  type HostContext,
  programText,
  service,
  shellScript,
  timer,
  unit,
} from '@rolecall/roles';
import { isAlone } from '../config.ts';
import type { Params } from '../params.ts';
import { ERASURE_SETS, GUARD, MEMBER } from '../paths.ts';
import { lowestParity, type Pool, placesOf, poolsOf } from '../pools.ts';
import type { Decision } from '../topology.ts';
import { SURVEY } from './refill.ts';

const COUNT = programText(new URL('./count.sh', import.meta.url));
const PLAIN_HTTP = programText(new URL('./plain-http.sh', import.meta.url));
const MAIN = programText(new URL('./main.sh', import.meta.url));

/** Returns the program that is installed at `GUARD`. main.sh lists its tasks. */
export const guardProgram = ({ tls }: Pick<Params, 'tls'>): string =>
  shellScript(SURVEY, COUNT, ...(tls ? [] : [PLAIN_HTTP]), MAIN);

const ADVICE = {
  single: 'Mount the drives that hold the objects again.',
  cluster:
    'Mount the drives that hold the objects again, or bring the other members back: this one then rejoins automatically. If the drives are lost, run controller apply, which counts them on all members. If this host was replaced, switch it off. A reset can make MinIO delete objects.',
} as const;

const WATCHER_UNIT = `[Unit]
Description=Watch for MinIO drives that are swapped while the server runs

[Service]
ExecStart=${GUARD} watch
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/** Renders the parity, and each drive's host, path, erasure set and position in its pool. */
export const layoutText = (
  host: Pick<Host, 'name'>,
  pools: readonly Pool[],
  params: Pick<Params, 'parity' | 'settings' | 'allowDataLoss'>,
): string =>
  [
    `self ${host.name}`,
    `parity ${lowestParity(params, pools)}`,
    ...(params.allowDataLoss ? ['allow-data-loss'] : []),
    ...pools.flatMap((pool, index) =>
      placesOf(pool).map(
        ({ host, drive, set }, position) =>
          `drive ${host} ${pool.drives[drive]} ${index + 1}.${set + 1} ${position + 1}`,
      ),
    ),
    '',
  ].join('\n');

const LISTING_TIMEOUT_MS = 12 * 3_600_000;

/** One member looks for objects that have less parity than the guard assumes. */
function redundancyCheck(host: Host, pools: readonly Pool[], params: Params): readonly Declared[] {
  const isCovered = params.settings.MINIO_STORAGE_CLASS_RRS !== undefined || lowestParity(params, pools) <= 1;
  if (isCovered || host.name !== pools[0]?.hosts[0]) return [];
  const argv = [MEMBER, 'check-redundancy'];
  return [timer('minio-redundancy', { argv, calendar: '03:40', timeoutMs: LISTING_TIMEOUT_MS })];
}

/** Declares MinIO's part of the start guard. None of it restarts the server. */
export function driveChecks(host: Host, pools: readonly Pool[], params: Params): readonly Declared[] {
  const parts = [
    file(ERASURE_SETS, { content: layoutText(host, pools, params) }),
    file(GUARD, { content: guardProgram(params), mode: 0o755 }),
    unit('minio-drives.service', { content: WATCHER_UNIT }),
  ];
  return [
    ...parts,
    service('minio-drives', { enabled: true, running: true, restartOn: parts }),
    ...redundancyCheck(host, pools, params),
  ];
}

/** Keeps a server with blank, stale or foreign drives down, unless the other drives can heal them. */
export const data = ({ host, params, peers, decided }: HostContext<Params> & Decided<Decision>): DataSet => ({
  name: 'minio',
  unit: 'minio.service',
  paths: { printedBy: [GUARD, 'directories'] },
  hasData: [GUARD, 'has-data'],
  identify: [GUARD, 'identify'],
  count: [MEMBER, 'count'],
  isMember: [GUARD, 'is-member'],
  rejoin: [GUARD, 'rejoin'],
  advice: isAlone(poolsOf(params, peers)) ? ADVICE.single : ADVICE.cluster,
  checkInPlan: decided.refills?.[host.name] === undefined,
});
