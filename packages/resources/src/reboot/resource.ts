import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, argumentList } from '../contract/schema.ts';

const params = z
  .strictObject({
    name: z
      .string()
      .max(200)
      .regex(/^[A-Za-z0-9][\w .:+-]*$/, 'can contain only letters, digits, spaces, "_", "-", ".", ":" and "+"')
      .describe('What the reboot is for. This is its key.'),
    when: z
      .enum(['required', 'once'])
      .default('required')
      .describe(
        '`required`: reboots while `path` exists, or while `command` exits with 0. `once`: reboots a single time for this name.',
      ),
    path: absolutePath
      .optional()
      .describe(
        'A path that exists while a reboot is needed. By default, a reboot is needed if `/run/reboot-required` exists or a newer kernel was installed since the last boot.',
      ),
    command: argumentList
      .optional()
      .describe(
        'A program that changes nothing, and exits with 0 within 30 s while a reboot is needed. Use it instead of `path`.',
      ),
    quietWithinMs: z
      .int()
      .min(0)
      .max(86_400_000)
      .default(600_000)
      .describe(
        'How long to wait for other Rolecall work on the host to finish before the step fails, in milliseconds.',
      ),
  })
  .refine(
    ({ path, command }) => path === undefined || command === undefined,
    'set either `path` or `command`, not both',
  )
  .refine(
    ({ when, path, command }) => when === 'required' || (path ?? command) === undefined,
    "`path` and `command` cannot be used with `when: 'once'`",
  );

export const reboot = defineKind({
  kind: 'reboot',
  summary: 'Reboots the host if needed, or once. The run continues afterwards.',
  params,
  key: ({ name }) => name,
  example: `reboot('after updates')

reboot('the kernel for io_uring', { command: ['sh', '-c', 'test "$(uname -r)" != "$(cat /etc/wanted-kernel)"'] })

reboot('huge pages', { when: 'once' })`,
  disturbs: () => 'stops',
  holdsData: false,
  notes: [
    'The step is saved to disk before the host goes down. After the boot, the agent detects the reboot and continues.',
    'The condition is checked again during the apply. If an earlier step installs a kernel or requests a reboot, the host reboots. The plan warns about that whenever an earlier step of the role changes.',
    'If a reboot is still needed afterwards, the step fails. It is not retried automatically.',
    'Other Rolecall work on the host (ad hoc commands, package managers) finishes first, and this run starts nothing new.',
    'It follows the rules of [every cluster on the host](../../how-to/clusters/reboots-and-clusters.md), whichever role declares it.',
  ],
});

export type RebootParams = ParamsOf<typeof reboot>;
