import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, environmentTable } from '../contract/schema.ts';

const requirement = z
  .string()
  .max(1024)
  .regex(/^[^-\s][^\n\r\0]*$/, 'must be a requirement such as flask==3.0.3. Put options into `environment`')
  .refine((text) => secretsIn(text).length === 0, 'must not contain a secret. Put it into `environment`');

export const pythonEnv = defineKind({
  kind: 'pythonEnv',
  summary: 'A Python virtual environment, with packages that pip installs.',
  params: z.strictObject({
    path: absolutePath.describe('The directory of the environment. Its parent must exist. This is its key.'),
    packages: z.array(requirement).max(200).default([]).describe('Requirements, such as `flask==3.0.3`.'),
    requirements: absolutePath.optional().describe('A requirements file on the host. pip runs in its directory.'),
    python: absolutePath.default('/usr/bin/python3').describe('The interpreter.'),
    user: accountName.optional().describe('The user that owns the environment and runs pip. Default: root.'),
    environment: environmentTable
      .optional()
      .describe('Environment variables for pip, such as `PIP_INDEX_URL`. They may contain secrets.'),
  }),
  key: ({ path }) => path,
  alongside: ({ path }) => ({ paths: [path] }),
  example: `pythonEnv('/opt/tools', { packages: ['httpie==3.2.4'] })`,
  holdsData: true,
  notes: [
    'Needs the package python3-venv.',
    'pip runs if `packages`, the requirements file or a file that it includes has changed, or if a package that was there after the last run has been removed or replaced. An unpinned package is not upgraded otherwise.',
    'A new environment is copied from a cache if pip (23 or later) resolves its requirements to the same wheels as last time. Unpinned packages therefore still get their latest version. Requirements that include source archives, paths or URLs are always installed.',
    'The cache, `/var/cache/rolecall-python/USER`, has up to three environments of at most 512 MiB each. It is safe to delete.',
    'A package that is no longer required stays installed, and `apply --diff` names it in a note.',
    'If the interpreter gets another minor version, as in a release upgrade, the packages are installed again for it.',
    'An existing environment is taken over if it uses `python`. Any other directory that is not empty is reported and left alone.',
    'A rollback installs the previous versions again, from the package index. It keeps an environment that the run created.',
  ],
});

export type PythonEnvParams = ParamsOf<typeof pythonEnv>;
