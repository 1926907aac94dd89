/** A SHA-256 or SHA-512 checksum. */
const HEX = '([0-9a-f]{128}|[0-9a-f]{64})';
/** As `sha256sum` writes it, or without a name. */
const GNU_LINE = new RegExp(`^${HEX}(?:\\s+\\*?(.+))?$`, 'i');
const BSD_LINE = new RegExp(`^SHA\\d+ ?\\((.+)\\) ?= ${HEX}$`, 'i');

function parseLine(line: string): { readonly checksum: string; readonly name: string | undefined }[] {
  const [, checksum, name] = GNU_LINE.exec(line) ?? [];
  if (checksum !== undefined) return [{ checksum, name }];
  const [, bsdName, bsdChecksum] = BSD_LINE.exec(line) ?? [];
  return bsdChecksum === undefined ? [] : [{ checksum: bsdChecksum, name: bsdName }];
}

/** Returns the checksum that a publisher's file lists for `name`, in lower case. */
export function checksumIn(text: string, name: string): string | undefined {
  const entries = text.split('\n').flatMap((line) => parseLine(line.trim()));
  // A file with one entry may use another name than the download has, as MinIO's do.
  const entry = entries.length === 1 ? entries[0] : entries.find((it) => it.name?.split('/').at(-1) === name);
  return entry?.checksum.toLowerCase();
}
