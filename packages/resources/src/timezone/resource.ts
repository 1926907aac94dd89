import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';

export const timezone = defineKind({
  kind: 'timezone',
  summary: 'The time zone of the host, in /etc/localtime, and in /etc/timezone if that exists.',
  params: z.strictObject({
    zone: z
      .string()
      .max(100)
      .regex(/^[A-Za-z0-9_+-]+(\/[A-Za-z0-9_+-]+)*$/, 'must be a tzdata name such as Europe/Berlin')
      .describe('The name, relative to /usr/share/zoneinfo.'),
  }),
  key: () => 'zone',
  example: `timezone('Europe/Berlin')`,
  holdsData: true,
  notes: [
    'A host has one time zone, so its key is always `zone`. It stays when it is no longer declared. A rollback restores the old one.',
    'Needs the package tzdata. Running programs, including cron, keep the old zone until they restart. The plan warns if cron is running.',
  ],
});

export type TimezoneParams = ParamsOf<typeof timezone>;
