import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

const url = z
  .string()
  .max(1024)
  .regex(
    /^(https?:\/\/[^\s/@,]+(\/[^\s,]*)?|file:\/\/\/[^\s,]*)$/,
    'must start with http://, https:// or file:///, and must not contain a password',
  )
  .refine((text) => secretsIn(text).length === 0, 'must not contain a secret, because plans show it');

const params = z
  .strictObject({
    name: z
      .string()
      .regex(/^[A-Za-z0-9][\w.-]{0,63}$/, 'may contain only letters, digits and "_.-"')
      .describe("The repository's ID, and the name of `/etc/yum.repos.d/NAME.repo`. This is its key."),
    urls: z
      .array(url)
      .min(1)
      .max(20)
      .optional()
      .describe('The address and its mirrors. dnf expands `$releasever` and `$basearch`.'),
    metalink: url.optional().describe('Instead of `urls`, the address of a metalink.'),
    mirrorlist: url.optional().describe('Instead of `urls`, the address of a list of mirrors.'),
    key: z
      .string()
      .max(200_000)
      .regex(
        /^\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\r?\n[\s\S]+-----END PGP PUBLIC KEY BLOCK-----\s*$/,
        'expected an armoured key that starts with -----BEGIN PGP PUBLIC KEY BLOCK-----',
      )
      .optional()
      .describe('The armoured public key that signs its packages.'),
    keyFile: absolutePath.optional().describe('Instead of `key`, a file on the host that contains it.'),
    trusted: z
      .literal(true)
      .optional()
      .describe('Instead of a key, accepts unsigned packages from a repository on the host itself (`file:`).'),
    signedMetadata: z
      .boolean()
      .default(false)
      .describe('Whether the key must sign the metadata too (`repo_gpgcheck`).'),
    priority: z
      .int()
      .min(1)
      .max(99)
      .default(99)
      .describe('A lower number wins over other repositories, even if they have newer versions.'),
    moduleHotfixes: z
      .boolean()
      .default(false)
      .describe('Whether its packages are offered even if a module stream has the same names.'),
  })
  .check(({ value, issues }) => {
    const addIssue = (path: string, message: string) =>
      issues.push({ code: 'custom', input: value, path: [path], message });
    const count = (...options: readonly unknown[]): number => options.filter((option) => option !== undefined).length;
    if (count(value.urls, value.metalink, value.mirrorlist) !== 1)
      addIssue('urls', 'exactly one of `urls`, `metalink` and `mirrorlist` is required');
    if (count(value.key, value.keyFile, value.trusted) !== 1)
      addIssue('key', 'exactly one of `key`, `keyFile` and `trusted` is required');
    if (value.trusted && !value.urls?.every((text) => text.startsWith('file:')))
      addIssue('trusted', '`trusted` is only allowed for `file:` repositories');
    if (value.trusted && value.signedMetadata) addIssue('signedMetadata', '`signedMetadata` requires a key');
  });

export const dnfRepository = defineKind({
  kind: 'dnfRepository',
  summary: 'A repository of RPM packages, with its signing key (RHEL family).',
  params,
  key: ({ name }) => name,
  alongside: () => ({ locks: ['dpkg'] }),
  example: `dnfRepository('docker-ce', {
  urls: ['https://download.docker.com/linux/rhel/$releasever/$basearch/stable'],
  keyFile: '/etc/pki/rpm-gpg/docker.asc',
})`,
  holdsData: false,
  notes: [
    "The repository's metadata is fetched at once. If that fails, the previous files are restored, so it cannot break dnf.",
    'The key is imported when the first package needs it. rpm then trusts it for every repository, even after this one is removed. The plan warns about that.',
    'A file that Rolecall did not write is never replaced, and an ID that another file defines is rejected.',
  ],
});

export type DnfRepositoryParams = ParamsOf<typeof dnfRepository>;
