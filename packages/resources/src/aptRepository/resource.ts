import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

const word = z
  .string()
  .max(200)
  .regex(/^[A-Za-z0-9._/+~:-]+$/, 'may contain only letters, digits and "._/+~:-"');

const address = z
  .string()
  .max(1024)
  .regex(
    /^(https?:\/\/[^\s/@]+(\/\S*)?|file:\/\S*)$/,
    'must start with http://, https:// or file:/, and must not contain a password',
  )
  .refine((uri) => secretsIn(uri).length === 0, 'must not contain a secret, because plans show it');

const params = z
  .strictObject({
    name: z
      .string()
      .regex(/^[a-z0-9][a-z0-9_-]{0,63}$/, 'may contain only lowercase letters, digits, "_" and "-"')
      .describe(
        'The name of the files `/etc/apt/sources.list.d/NAME.sources` and `/etc/apt/keyrings/NAME.asc`. This is its key.',
      ),
    uris: z.array(address).min(1).max(20).describe('The address. Several addresses are mirrors of each other.'),
    suites: z
      .array(word)
      .min(1)
      .max(20)
      .describe('The suites, such as `bookworm`; `./` for a flat repository, which has no components.'),
    components: z.array(word).max(50).default([]).describe('The components, such as `main`.'),
    types: z
      .array(z.enum(['deb', 'deb-src']))
      .min(1)
      .default(['deb'])
      .describe('Binary packages, source packages, or both.'),
    architectures: z.array(word).max(20).default([]).describe("Only these architectures. Default: the host's own."),
    key: z
      .string()
      .max(200_000)
      .regex(
        /^\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\r?\n[\s\S]+-----END PGP PUBLIC KEY BLOCK-----\s*$/,
        'expected an armoured key that starts with -----BEGIN PGP PUBLIC KEY BLOCK-----',
      )
      .optional()
      .describe('The armoured public key that signs it, trusted for this repository alone.'),
    keyFile: absolutePath
      .optional()
      .describe('Instead of `key`, a file on the host that contains it, for example from an artifact.'),
    trusted: z
      .literal(true)
      .optional()
      .describe(
        'Instead of a key, for a repository on the host itself (`file:`) whose contents were checked on arrival, as with artifacts.',
      ),
  })
  .check(({ value, issues }) => {
    const refuse = (path: string, message: string) =>
      issues.push({ code: 'custom', input: value, path: [path], message });
    const trusts = [value.key, value.keyFile, value.trusted].filter((option) => option !== undefined);
    if (trusts.length !== 1) refuse('key', 'exactly one of `key`, `keyFile` and `trusted` is required');
    if (value.trusted === true && !value.uris.every((uri) => uri.startsWith('file:'))) {
      refuse('trusted', '`trusted` is only allowed for `file:` repositories');
    }
    const flat = value.suites.filter((suite) => suite.endsWith('/'));
    if (flat.length !== 0 && flat.length !== value.suites.length)
      refuse('suites', 'flat and other suites cannot be mixed');
    if ((flat.length === 0) !== value.components.length > 0) {
      refuse('components', '`components` is required, except for flat suites (ending in "/"), which must have none');
    }
  });

export const aptRepository = defineKind({
  kind: 'aptRepository',
  summary: 'A repository of Debian packages, with its signing key.',
  params,
  key: ({ name }) => name,
  alongside: () => ({ locks: ['dpkg'] }),
  example: `aptRepository('grafana', {
  uris: ['https://apt.grafana.com'],
  suites: ['stable'],
  components: ['main'],
  key: grafanaKey, // its text, '-----BEGIN PGP PUBLIC KEY BLOCK-----…'
})`,
  holdsData: false,
  notes: [
    "If apt prefers an architecture variant such as amd64v3, a PPA without `architectures` is limited to dpkg's architectures. It could otherwise look empty.",
    'Replacing `key` with `keyFile` or `trusted` leaves /etc/apt/keyrings/NAME.asc on the host. apt trusts it only for sources that name it.',
    'The repository is tested separately first, so one that is unreachable or not signed by its key never breaks the others. Afterwards apt refreshes it like any other.',
    'Plans show when the key expires. After that date an apply fails, because apt can no longer trust what it downloads. Update the key in the site.',
    'The system’s own sources are never changed: a name whose file has other suites, such as `ubuntu` on Ubuntu, is rejected. When the repository changes, the plan warns if a `.list` file also has it, as installed by vendor scripts. Remove it with `file` or by hand.',
  ],
});

export type AptRepositoryParams = ParamsOf<typeof aptRepository>;
