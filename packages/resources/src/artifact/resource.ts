import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, fileMode, table } from '../contract/schema.ts';
import { FORMATS, formatOf } from './format.ts';

const checksum = z.string().regex(/^[0-9a-f]{64}$/, 'must be a SHA-256 checksum in lowercase hexadecimal');

const plainName = z
  .string()
  .max(200)
  .regex(/^[A-Za-z0-9_][A-Za-z0-9._+~-]*$/, 'must contain only letters, digits and "._+~-"');

const params = z
  .strictObject({
    path: absolutePath.describe('The directory that holds its versions, such as /opt/minio. This is its key.'),
    version: plainName
      .refine((version) => version !== 'current', '"current" is reserved for the link to the active version')
      .describe('The version. It is unpacked into a directory with this name.'),
    sha256: checksum
      .meta({ usual: 'rolecall.lock' })
      .describe(
        'The checksum of the whole artifact. Omit it to take the checksum of `url` from `rolecall.lock`. A download that does not match is never unpacked.',
      ),
    url: z
      .string()
      .max(4096)
      .regex(/^https?:\/\/[^\s/@]+\/\S*$/, 'must start with http:// or https:// and must not contain a password')
      .refine(
        (url) => secretsIn(url).length === 0,
        'must not contain a secret, because URLs are displayed. Use `headers`',
      )
      .optional()
      .describe(
        'The address from which hosts download it. Without it, or if the controller has the file (`controller artifacts add`), they download it from the controller.',
      ),
    headers: table(
      z.string().regex(/^[A-Za-z0-9-]{1,100}$/, 'a header name must contain only letters, digits and "-"'),
      z.string().max(8192),
    )
      .default({})
      .describe(
        'Headers for the request, such as `authorization`. They may contain secrets, and are sent to no other server.',
      ),
    format: z
      .enum(FORMATS)
      .optional()
      .describe(
        'The format of the archive, or `file` for a single file. Default: inferred from the extension of `url`.',
      ),
    as: plainName.optional().describe('The name of a `file`. Default: the last part of `path`.'),
    mode: fileMode.default(0o755).describe('Permission bits of a `file`.'),
    strip: z
      .int()
      .min(0)
      .max(10)
      .default(0)
      .describe('How many leading directories to strip from the paths in the archive.'),
    link: z
      .boolean()
      .default(true)
      .describe(
        'Whether the link `current` next to the versions points to this one. `false` leaves an existing link alone.',
      ),
    keep: z
      .int()
      .min(1)
      .max(100)
      .default(2)
      .describe('How many versions stay on the host, including this one. The oldest installations are removed first.'),
    previous: z
      .array(checksum)
      .max(100)
      .default([])
      .describe(
        'Previous checksums of this version. Files with one of these are replaced. Anything else at that path is reported and not changed.',
      ),
    owner: accountName.default('root').describe('The owner of the unpacked files.'),
    group: accountName.default('root').describe('The group of the unpacked files.'),
    setuid: z.boolean().default(false).describe('Whether files keep their setuid, setgid and sticky bits.'),
    maxBytes: z
      .int()
      .min(1)
      .max(1024 ** 4)
      .default(4 * 1024 ** 3)
      .describe('The maximum size of the download, and of the unpacked files, in bytes.'),
    maxEntries: z
      .int()
      .min(1)
      .max(1_000_000)
      .default(100_000)
      .describe('The maximum number of entries in the archive.'),
    timeoutMs: z
      .int()
      .min(1_000)
      .max(86_400_000)
      .default(1_800_000)
      .describe('The download timeout, in milliseconds. A partial download is kept for the next attempt.'),
  })
  .check(({ value, issues }) => {
    if (formatOf(value) !== undefined) return;
    const message = "is required unless `url` ends in a known extension, for example 'tar.gz'";
    issues.push({ code: 'custom', input: value, path: ['format'], message });
  });

export const artifact = defineKind({
  kind: 'artifact',
  summary:
    'A release that has no package: it is downloaded, verified, unpacked into a directory for its version, and made current.',
  params,
  key: ({ path }) => path,
  alongside: ({ path }) => ({ paths: [path] }),
  blobs: ({ url, sha256 }) => (url === undefined ? [sha256] : []),
  fromController: ({ url, ...others }) => {
    if (url === undefined) return undefined;
    const format = formatOf({ format: others.format, url });
    return { sha256: others.sha256, params: { ...others, format, headers: {} } };
  },
  example: `artifact('/opt/prometheus', {
  version: '2.53.1',
  url: 'https://releases.example.net/prometheus-2.53.1.linux-amd64.tar.gz',
  checksums: 'https://releases.example.net/sha256sums.txt',
  strip: 1,
})
unit('prometheus.service', { content: '[Service]\\nExecStart=/opt/prometheus/current/prometheus\\n' })
service('prometheus', { enabled: true, running: true, restartOn: ['artifact:/opt/prometheus'] })`,
  holdsData: false,
  notes: [
    "Instead of `sha256`, you can give `checksums`: the address of the publisher's checksum file, which `controller artifacts lock` verifies the download against.",
    'A version appears only once it is fully unpacked, and `current` switches atomically. Its directory and all parent directories must be writable only by root.',
    'An archive is refused as a whole if it contains absolute names, `..`, duplicate names with different content, entries below a link, links that may lead outside, devices, pipes or sparse files, or exceeds the limits.',
    'Unpacked files are writable only by their owner, regardless of the modes in the archive. Owners in the archive are ignored.',
    'The files of a `deb` are unpacked, but its scripts do not run, and it is not registered with dpkg. Use `pkg` for packages from a repository.',
    'Plans warn about unpacked files that were deleted, became writable by other users, or have another modification time, unless the same role declares them. If one of the first 1,000 is missing, the version is unpacked again, unless that would discard files that were added or changed. The running program should not have write access to them.',
    'Changing `owner`, `group`, `mode`, `as`, `strip` or `setuid` unpacks the version again. That is refused if files in it were added or changed. For a version that Rolecall 0.1 unpacked, the plan warns that it has no effect. A rollback warns that it cannot undo it. Plans warn about a changed owner of the directory, or mode of a single file.',
    'An interrupted download resumes, even after the agent or host restarts.',
    "A version in which files were added or changed is never deleted, except by `remove: 'always'` or `'made'`. Pruning skips it with a warning, a rollback or removal leaves it in place, and replacing it through `previous` is refused.",
    'zip archives over 4 GiB or with 65,535 entries or more (zip64) are refused. Use tar.',
  ],
});

export type ArtifactParams = ParamsOf<typeof artifact>;
