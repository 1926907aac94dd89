import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';

export const packageUpdates = defineKind({
  kind: 'packageUpdates',
  summary: 'Upgrades the installed packages to the newest versions in the package lists.',
  params: z.strictObject({
    only: z
      .enum(['all', 'security'])
      .default('all')
      .describe('`security`: only packages with a pending security fix, and their dependencies. This is its key.'),
    packages: z
      .array(z.string().regex(/^[A-Za-z0-9][\w+.-]{0,199}$/))
      .max(1_000)
      .optional()
      .describe('Upgrades only these packages, and whatever they need. Default: all packages that `only` selects.'),
    except: z
      .array(
        z
          .string()
          .max(200)
          .regex(/^[A-Za-z0-9][\w+.-]*$/, 'expected a package name, such as redis-server'),
      )
      .max(1_000)
      .default([])
      .describe(
        'Packages to leave at their installed version. Held packages (`apt-mark hold`) and those declared with a `version` always are.',
      ),
  }),
  key: ({ only }) => only,
  alongside: () => ({ locks: ['dpkg'] }),
  example: `packageUpdates('security', { except: ['postgresql-15'] })`,
  disturbs: () => 'stops',
  holdsData: false,
  notes: [
    'It uses the package lists on the host. `apt-get update` and `controller patch` refresh them.',
    'The plan lists every package that will change, and warns about each update that is held back, with the reason.',
    'Nothing is removed. An update is held back if it needs a removal, or a change to a held, pinned or excluded package.',
    'With dnf, there are two exceptions, which the plan shows: the oldest kernel beyond `installonly_limit`, and an undeclared package that its successor obsoletes.',
    'Modified configuration files are kept.',
    'Packages restart their own services. Other programs keep using the old libraries until they are restarted.',
  ],
});

export type PackageUpdatesParams = ParamsOf<typeof packageUpdates>;
