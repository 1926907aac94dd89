import { type Answers, type DiagnosticText, diagnostic, type Host, refuse } from '@rolecall/roles';
import type { ConfiguredPool } from './answers.ts';
import { isAlone } from './config.ts';
import type { DrivePosition, Found } from './found.ts';
import type { Params } from './params.ts';
import { type Pool, parityOf, poolOf } from './pools.ts';

/** Observations of servers and drives that this role does not manage. */
export interface Before {
  readonly found: Answers<Found>;
  /** Position of the first drive that the site lists for each host. */
  readonly place: Answers<DrivePosition>;
  /** Set on hosts where this role has run before. */
  readonly pools: Answers<readonly ConfiguredPool[]>;
}

const UNIT = 'minio.service';

const answerOf = <T>(answers: Answers<T> | undefined, { name }: Host): T | undefined => {
  const answer = answers?.[name];
  return answer?.is === 'value' ? answer.value : undefined;
};
const listed = (items: readonly string[]): string => `[${items.map((item) => `'${item}'`).join(', ')}]`;

/**
 * Rejects unmanaged servers that are running or cannot be adopted. The operator must stop them, because all members
 * restart together and only the operator knows their root account and settings.
 */
function checkFound({ name }: Host, { runs, rests }: Found, place: DrivePosition | undefined): void {
  for (const { unit, drives } of runs) {
    if (unit === UNIT) {
      refuse(
        `${name} runs a MinIO that this role did not install, on ${drives.join(' ') || 'the drives in its settings'}. ` +
          'To adopt it, declare its drives, parity, root account and settings in the site, ' +
          'stop it on all of its hosts (systemctl stop minio), and apply',
      );
    }
    const advice = unit.endsWith('.service')
      ? `add ${runs.map((run) => `'${run.unit}'`).join(', ')} to \`replaces\` to take it over`
      : 'mirror its buckets elsewhere (mc mirror) and remove it';
    refuse(
      `${name} runs another MinIO as ${unit} on ${drives.join(' ')}: ${advice}, or set \`beside: ['${unit}']\` to keep both`,
    );
  }
  for (const unit of rests) {
    if (unit === UNIT && place !== undefined) continue;
    refuse(
      `${name} has a stopped MinIO (${unit}) whose data is not on the drives declared in the site: ` +
        'declare its drives, or remove the unit if it has no data',
    );
  }
}

/** Checks the site's drive order against the position that each drive records, because the order can never change. */
function checkPlaces(pool: Pool, places: ReadonlyMap<string, DrivePosition>): void {
  const expectedDrives = pool.hosts.length * pool.drives.length;
  const order = [...places].toSorted(([, left], [, right]) => left.position - right.position).map(([host]) => host);
  for (const [host, { position, drives, setSize }] of places) {
    if (drives !== expectedDrives) {
      refuse(
        `the MinIO on ${host} has ${drives} drives, but the site declares ${expectedDrives}: declare all of its hosts and drives`,
      );
    }
    if (setSize !== pool.setSize) refuse(`the MinIO on ${host} has sets of ${setSize} drives: set setSize: ${setSize}`);
    if (position === pool.hosts.indexOf(host)) continue;
    const why = `the position of ${host} in the existing MinIO cluster does not match the site`;
    // MinIO's own order: the first drive of every host, then the second drives, and so on.
    if (order.every((name, index) => places.get(name)?.position === index)) {
      refuse(`${why}: set pools: [{ hosts: ${listed(order)} }]`);
    }
    refuse(`${why}, and this role does not support that drive order: mirror its buckets elsewhere (mc mirror)`);
  }
}

/** The start guard's record was on the system disk, so nothing is left to compare the drives with. */
export const reinstallWarning = (host: string): DiagnosticText =>
  diagnostic(
    'host_reinstalled',
    `${host} was reinstalled, and starts with the objects on its drives, which may not be the latest copy`,
  );

/**
 * Returns the hosts whose existing MinIO data is adopted.
 * @throws RoleError if adoption is unsafe or an unmanaged server is running. No host has been changed at that point.
 */
export function takeOver(
  peers: readonly Host[],
  { found, place, pools: configuredPools }: Before,
  pools: readonly Pool[],
  { parity, beside, replaces }: Params,
): readonly string[] {
  for (const host of peers) {
    const known = answerOf(found, host);
    if (known === undefined) continue;
    const isListed = (unit: string): boolean => unit !== UNIT && [...beside, ...replaces].includes(unit);
    const runs = known.runs.filter(({ unit }) => !isListed(unit));
    checkFound(host, { runs, rests: known.rests.filter((unit) => !isListed(unit)) }, answerOf(place, host));
  }
  const adopts = peers.filter(
    (host) => answerOf(place, host) !== undefined && answerOf(configuredPools, host) === undefined,
  );
  for (const pool of pools) {
    const own = adopts.filter((host) => poolOf(pools, host) === pool);
    const places = new Map(own.flatMap((host) => [[host.name, answerOf(place, host) as DrivePosition] as const]));
    if (!isAlone(pools)) checkPlaces(pool, places);
  }
  // Data without a leftover unit came from this role, so its parity is already the site's.
  const hasOldUnit = (known?: Found) =>
    known?.rests.includes(UNIT) || known?.runs.some(({ unit }) => replaces.includes(unit));
  const first = adopts.find((host) => hasOldUnit(answerOf(found, host)));
  if (first !== undefined && !isAlone(pools) && parity === undefined) {
    const defaultParity = parityOf({ parity }, pools);
    refuse(
      `${first.name} has existing MinIO data, so the site must specify its parity: set parity: ${defaultParity}, ` +
        'or the value from MINIO_STORAGE_CLASS_STANDARD or `mc admin config get ALIAS storage_class` if one is set',
    );
  }
  return adopts.map(({ name }) => name);
}
