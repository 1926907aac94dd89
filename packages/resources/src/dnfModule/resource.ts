import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';

const word = z.string().regex(/^[A-Za-z0-9][\w.+-]{0,63}$/, 'may contain only letters, digits and "_.+-"');

export const dnfModule = defineKind({
  kind: 'dnfModule',
  summary: 'The stream of a dnf module, which decides the versions that `pkg` can install (RHEL 8 and 9).',
  params: z.strictObject({
    name: word.describe('The name of the module. This is its key.'),
    stream: z.union([word, z.literal(false)]).describe('The stream to enable, or `false` to disable the module.'),
  }),
  key: ({ name }) => name,
  alongside: () => ({ locks: ['dpkg'] }),
  example: `dnfModule('nodejs', { stream: '22' })`,
  holdsData: true,
  notes: [
    'It installs nothing. Packages that are already installed move to the stream with their next upgrade, which may be a new major version.',
    'It does not switch from one enabled stream to another. Run `dnf module switch-to` on the host, which changes the packages too.',
    'It stays when it is no longer declared, because packages from the stream would get no more updates.',
  ],
});

export type DnfModuleParams = ParamsOf<typeof dnfModule>;
