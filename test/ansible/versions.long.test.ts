import { SUPPORTED_VERSIONS } from '@rolecall/ansible/convert';
import { checkImportWith } from './import-checks.ts';

const SEEDS_PER_VERSION = 20;

describe.each(SUPPORTED_VERSIONS.map((version, index) => [version, index] as const))(
  'ansible-core %s',
  (version, index) => {
    checkImportWith(
      version,
      Array.from({ length: SEEDS_PER_VERSION }, (_, i) => index * SEEDS_PER_VERSION + i + 1),
      true,
    );
  },
);
