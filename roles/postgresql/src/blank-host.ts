import type { Host } from '@rolecall/roles';
import type { Found } from './clusters.ts';

/** The version that the package `postgresql` installs. Plans query apt instead. */
const VERSION_BY_CODENAME: Readonly<Record<string, number>> = {
  bullseye: 13,
  jammy: 14,
  bookworm: 15,
  noble: 16,
  trixie: 17,
  resolute: 18,
};

/** Returns what inspect.sh would print on a host without PostgreSQL. */
export function foundOnBlank({ facts: { os } }: Host): Found {
  const version = os === undefined || 'unknown' in os ? undefined : VERSION_BY_CODENAME[os.codename];
  return version === undefined ? [] : [['default', `${version}`]];
}
