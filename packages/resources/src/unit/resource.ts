import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';

export const unit = defineKind({
  kind: 'unit',
  summary: 'A systemd unit, or a drop-in that changes one, in /etc/systemd/system.',
  params: z.strictObject({
    name: z
      .string()
      .max(200)
      .regex(
        /^[A-Za-z0-9:_.\\@-]+\.(service|socket|mount|automount|swap|target|path|timer|slice)$/,
        'must be a unit name with its type, such as app.service or backup.timer',
      )
      .describe('The unit with its type: `app.service`. Templates (`app@.service`) work too.'),
    dropIn: z
      .string()
      .max(200)
      .regex(/^[A-Za-z0-9_.-]+$/, 'must contain only letters, digits, "_", "-" and "."')
      .refine((name) => !name.endsWith('.conf'), 'omit ".conf", which is added automatically')
      .optional()
      .describe('The name of a drop-in. The file is then `NAME.d/DROPIN.conf`, and adds to an existing unit.'),
    content: z.string().max(1_000_000).describe('The whole text of the unit or drop-in.'),
  }),
  key: ({ name, dropIn }) => (dropIn === undefined ? name : `${name}.d/${dropIn}.conf`),
  alongside: () => ({ locks: ['the units of systemd'] }),
  example: `unit('app.service', { content: appUnit })

unit('redis-server.service', { dropIn: 'limits', content: '[Service]\\nLimitNOFILE=65536\\n' })`,
  disturbs: () => 'may stop',
  holdsData: false,
  notes: [
    'systemd reloads its units after a write (`daemon-reload`), except for new units that it loads without one. If a reload was interrupted, the next apply does it.',
    'A changed unit does not restart its service. Name it in `restartOn` of the service.',
    'If the `[Install]` section of an enabled unit changes, the unit is enabled again, and unlinked from the targets that the file no longer names. Other links and aliases stay. The plan tells you to run `systemctl reenable` for the loaded instances of a template, and for a new file that overrides the targets of a packaged unit.',
    'Every user of a host can read units. Put secrets into a file for `EnvironmentFile=` or `LoadCredential=`.',
  ],
});

export type UnitParams = ParamsOf<typeof unit>;
