import { defineKind, z } from '@rolecall/roles';

/** Question types that debconf-set-selections accepts. See debconf-devel(7). */
const TYPES = ['boolean', 'string', 'select', 'multiselect', 'password', 'note', 'text', 'error', 'title'] as const;
const packageName = /^[a-zA-Z0-9][a-zA-Z0-9_.+:@-]*$/;

export const answer = defineKind({
  kind: 'debconf.answer',
  summary: 'The answer to a question that a Debian package asks when it is configured.',
  params: z.strictObject({
    question: z
      .string()
      .max(200)
      .regex(
        /^[a-zA-Z0-9][a-zA-Z0-9_.+:@-]*(\/[a-zA-Z0-9_.+:@-]+)+$/,
        'expected a question name like wireshark-common/install-setuid',
      )
      .describe('The question, as `debconf-show` lists it. This is its key.'),
    package: z
      .string()
      .max(100)
      .regex(packageName, 'expected a package name like wireshark-common')
      .describe('The package that asks it.'),
    type: z
      .enum(TYPES)
      .default('string')
      .describe("The question's type, as defined by its package. Only root can read a `password`."),
    value: z
      .string()
      .max(4_000)
      .regex(/^(\S([^\n]*\S)?)?$/, 'an answer must be a single line without leading or trailing spaces')
      .describe('The answer: `true` or `false` for a boolean, and choices separated by commas for a multiselect.'),
  }),
  key: ({ question }) => question,
  holdsData: false,
  example: `debconfAnswer('wireshark-common/install-setuid', { package: 'wireshark-common', type: 'boolean', value: 'true' })`,
  notes: [
    'Declare it before the package, which asks when it is installed. A package that is already installed uses a new answer only when it is configured again, and the plan warns about that.',
    'A password that the package has used and erased is not written again, unless it changes.',
    'Removing it unregisters the question for this package. An answer that existed before Rolecall is kept.',
    "Answers are read from Debian's default database, the files under /var/cache/debconf.",
  ],
  provider: new URL('./provider.ts', import.meta.url),
});
