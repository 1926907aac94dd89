import { type Published, UNLOCKED } from '@rolecall/protocol/lock-file';
import { z } from 'zod';
import type { Host } from './context.ts';
import type { Download } from './downloads.ts';
import { refuse } from './error.ts';

/** Schema for a parameter that describes a release archive. Pass its value to `artifact`. */
export const releaseParam = z.object({
  version: z.string(),
  /**
   * The archive's checksum. Without `url`, it names a file on the controller (`controller artifacts add`).
   * @default the checksum in `rolecall.lock`
   */
  sha256: z.string().default(UNLOCKED),
  /**
   * The address from which hosts download it.
   * @default upstream's, if the role knows it and there is no `sha256`
   */
  url: z.string().optional(),
  /** The address of the checksum file that is published for `url`. */
  checksums: z.string().optional(),
  format: z.enum(['tar', 'tar.gz', 'tar.xz', 'tar.zst', 'zip']).default('tar.gz'),
  /** The number of leading directories to remove. */
  strip: z.int().min(0).max(10).default(1),
});

/**
 * Adds upstream's addresses to a release, unless the site gives its own `url` or `sha256`.
 *
 * @example
 *   artifact('/opt/shop', fromUpstream({ version: '1.4.0' }, (version) => ({ url: `https://example.net/${version}.tar.gz` })))
 */
export function fromUpstream<Release extends Download & { readonly version: string }>(
  release: Release,
  upstream: (version: string) => Published,
): Release {
  const { sha256 = UNLOCKED, url, checksums, version } = release;
  if (sha256 !== UNLOCKED || url !== undefined) return release;
  return { ...release, ...upstream(version), ...(checksums !== undefined && { checksums }) };
}

/**
 * Returns a publisher's name for the host's processor.
 *
 * @example
 *   architectureOf(host, { amd64: 'x86_64', arm64: 'aarch64' })
 */
export function architectureOf(
  { name, facts: { os } }: Pick<Host, 'name' | 'facts'>,
  names: Readonly<Record<'amd64' | 'arm64', string>> = { amd64: 'amd64', arm64: 'arm64' },
): string {
  const architecture = os === undefined || 'unknown' in os ? 'unknown' : os.architecture;
  if (architecture === 'amd64' || architecture === 'arm64') return names[architecture];
  return refuse(
    `cannot choose a download for ${name}, whose architecture is ${architecture}: set the release's \`url\``,
  );
}
