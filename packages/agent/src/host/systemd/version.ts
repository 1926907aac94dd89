import { isRhel } from '../family.ts';
import { query } from '../query.ts';

/** The first release of systemd that has each of the newer properties that the agent uses. */
const INTRODUCED: Readonly<Record<string, number>> = {
  'Type=exec': 240,
  'RestrictSUIDSGID=yes': 242,
  'OOMPolicy=continue': 243,
};

let version: number | undefined;

export const propertiesFor = (release: number, properties: readonly string[]): readonly string[] =>
  properties.filter((property) => (INTRODUCED[property] ?? 0) <= release);

/** Drops the properties that RHEL 8's systemd 239 lacks. A unit file may have them, but systemd-run would fail. */
export async function supportedProperties(properties: readonly string[]): Promise<readonly string[]> {
  if (!isRhel()) return properties;
  version ??= Number(/^systemd (\d+)/.exec((await query(['systemctl', '--version'])).stdout)?.[1]) || undefined;
  return version === undefined ? properties : propertiesFor(version, properties);
}
