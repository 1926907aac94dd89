import { refuse } from '@rolecall/roles';
import type { Params } from './params.ts';

/** The oldest supported release of each program, and what the role needs from it. */
const OLDEST = {
  release: { program: 'MinIO', date: '2024-05-07', feature: 'the pools file that this role writes' },
  client: {
    program: 'mc',
    date: '2024-10-02',
    feature: '`admin heal --force`, which this role uses to heal a cluster',
  },
} as const;

/** Extracts the date and time digits from a version such as `2026-02-12` or `RELEASE.2026-02-12T20-18-48Z`. */
export const timestampOf = (version: string): string | undefined =>
  /20\d\d[-.]?\d\d[-.]?\d\d(T?\d\d-?\d\d-?\d\d)?/.exec(version)?.[0].replace(/\D/g, '');

/** Compares the dates in two versions. Returns false if either has none. */
export function isOlder(version: string, than: string): boolean {
  const [first, second] = [timestampOf(version), timestampOf(than)];
  // If only one of them has a time, compare the dates.
  return first !== undefined && second !== undefined && first < second.slice(0, first.length);
}

/** @throws RoleError if MinIO or mc is too old. A single server is never healed, so it works with an older mc. */
export function refuseUnsupported(params: Pick<Params, 'release' | 'client'>, members: number): void {
  for (const name of members > 1 ? (['release', 'client'] as const) : (['release'] as const)) {
    const { program, date, feature } = OLDEST[name];
    const { version } = params[name];
    if (isOlder(version, date)) {
      refuse(
        `${program} ${version} is not supported, because it lacks ${feature}. Set \`${name}\` to a release of ${date} or later.`,
        'bad_params',
      );
    }
  }
}
