/** A package's entry in the dpkg database. */
export interface PackageEntry {
  readonly name: string;
  readonly architecture: string;
  readonly version: string;
  /** Selection state: `install`, `hold`, `deinstall` or `purge`. */
  readonly want: string;
  /** Installation state, e.g. `installed`, `config-files`, `unpacked` or `half-configured`. */
  readonly status: string;
  /** The `Provides` field, unparsed. */
  readonly provides?: string;
  /** Set if dpkg requires a reinstallation (`reinstreq`). */
  readonly needsReinstall?: true;
  /** Set during an upgrade: dpkg has configured an earlier version. */
  readonly wasConfigured?: true;
}

/** Path of the dpkg database. */
export const DPKG_STATUS = '/var/lib/dpkg/status';

const NEWLINE = 10;

/**
 * Parses the fields that we need from one stanza. Each is decoded separately, so that no string slice keeps the whole
 * file in memory.
 */
function entryOf(bytes: Buffer, start: number, end: number): PackageEntry | undefined {
  const fields = { Package: '', Status: '', Architecture: '', Version: '', Provides: '', 'Config-Version': '' };
  for (let from = start; from < end;) {
    const newline = bytes.indexOf(NEWLINE, from);
    const stop = newline === -1 || newline > end ? end : newline;
    const name = FIELDS.find((field) => startsWith(bytes, from, field));
    if (name !== undefined) fields[name] = bytes.toString('utf8', from + name.length + 1, stop).trim();
    from = stop + 1;
  }
  const [want, flag, status] = fields.Status.split(' ');
  if (fields.Package === '' || want === undefined || status === undefined) return undefined;
  const entry = { name: fields.Package, architecture: fields.Architecture, version: fields.Version, want, status };
  return {
    ...entry,
    ...(fields.Provides !== '' && { provides: fields.Provides }),
    ...(flag === 'reinstreq' && { needsReinstall: true }),
    ...(fields['Config-Version'] !== '' && { wasConfigured: true }),
  };
}

const FIELDS = ['Package', 'Status', 'Architecture', 'Version', 'Provides', 'Config-Version'] as const;
const COLON = 58;

/** Returns true if the line at `from` starts with this field name. */
function startsWith(bytes: Buffer, from: number, field: string): boolean {
  if (bytes[from + field.length] !== COLON) return false;
  for (let i = 0; i < field.length; i++) if (bytes[from + i] !== field.charCodeAt(i)) return false;
  return true;
}

/** Parses `/var/lib/dpkg/status` into entries by package name, one for each installed architecture. */
export function parseDpkgStatus(content: Uint8Array): ReadonlyMap<string, readonly PackageEntry[]> {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.byteLength);
  const byName = new Map<string, PackageEntry[]>();
  for (let start = 0; start < bytes.length;) {
    const gap = bytes.indexOf('\n\n', start);
    const end = gap === -1 ? bytes.length : gap;
    const entry = entryOf(bytes, start, end);
    if (entry !== undefined) byName.set(entry.name, [...(byName.get(entry.name) ?? []), entry]);
    start = end + 2;
  }
  return byName;
}

/** Returns the MD5 of a configuration file as shipped, or undefined if no package lists it. */
export function shippedHash(text: string, path: string): string | undefined {
  const start = text.indexOf(`\n ${path} `);
  if (start === -1) return undefined;
  return /^[0-9a-f]{32}\b/.exec(text.slice(start + path.length + 3, start + path.length + 35))?.[0];
}
