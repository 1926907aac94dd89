import type { HostHealth, HostName, HostRow } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import type { CertificateNotes } from '../../pki/renewal/notes.ts';
import type { HostView } from '../../query/select.ts';
import { isOtherRelease } from '../../release.ts';
import { certificateExpiries } from '../../store/hosts/certificates.ts';
import { readHealth } from '../../store/hosts/host-health.ts';

/** Dependencies for describing hosts. */
export interface HostParts extends Pick<Services, 'database' | 'hub'> {
  readonly notes: CertificateNotes;
  /** The controller's version. Agents with a different version are marked as `behind`. */
  readonly version: string;
}

/** The facts that must be loaded to build a row. */
export const ROW_PATHS: readonly string[] = ['net.address', 'os.name', 'os.version'];

export type RowBuilder = (view: HostView) => HostRow;

/** Returns a function that builds the rows of the given hosts, or of any host. */
export async function rowBuilder(parts: HostParts, hosts?: readonly HostName[]): Promise<RowBuilder> {
  const expiries = await certificateExpiries(parts.database, hosts);
  const healthOf = await readHealth(parts.database, parts.hub, hosts);
  return (view) => rowOf(parts, view, healthOf(view.host.name), expiries.get(view.host.name));
}

function rowOf(
  { hub, notes, version }: Pick<HostParts, 'hub' | 'notes' | 'version'>,
  { host, labels, linked, plain }: HostView,
  health: HostHealth,
  certificateEnd = 0,
): HostRow {
  const certificates = notes.of(host.name);
  const clones = hub.clonesOf?.(host.name);
  return {
    name: host.name,
    // Prefer the current address. The stored one is the host's first address, which is kept for its site.
    address: String(plain('net.address') ?? host.address ?? ''),
    labels: { ...labels },
    linked,
    health,
    lastSeen: linked ? Date.now() : host.lastSeen,
    agent: host.agent,
    os: systemOf(plain),
    revoked: host.revoked,
    certificateEnd,
    ...(isOtherRelease(host.agent, version) ? { behind: true as const } : {}),
    ...(certificates.length === 0 ? {} : { certificates: [...certificates] }),
    ...(clones === undefined ? {} : { clones: [...clones] }),
    ...(hub.isDiskFull?.(host.name) ? { diskFull: true as const } : {}),
  };
}

/** Formats the OS name and version. Some names already include the version. */
function systemOf(plain: HostView['plain']): string | null {
  const [name, version] = [plain('os.name'), plain('os.version')];
  if (name === undefined) return null;
  return version === undefined || String(name).includes(String(version)) ? String(name) : `${name} ${version}`;
}
