import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { numberOrText, table } from '../contract/schema.ts';

const word = (what: string) =>
  z.string().regex(/^[A-Za-z0-9_-]{1,64}$/, `${what} name can contain only letters, digits, "_" and "-"`);

export const kernelModule = defineKind({
  kind: 'kernelModule',
  summary: 'A kernel module that is loaded with its options, or blacklisted, now and after every boot.',
  params: z
    .strictObject({
      name: word('a module').describe('The module, as lsmod shows it. This is its key.'),
      options: table(
        word('an option'),
        numberOrText(
          z
            .string()
            .max(1024)
            .regex(/^[^\s"#\\]+$/, 'must not contain white space, quotes, "#" or backslashes'),
        ),
      )
        .default({})
        .describe('Its options. They take effect when the module is loaded.'),
      blacklist: z
        .boolean()
        .optional()
        .describe('Whether to unload the module and prevent loading it. Default: false.'),
    })
    .refine(
      ({ blacklist, options }) => !blacklist || Object.keys(options).length === 0,
      '`options` cannot be used with `blacklist`',
    ),
  key: ({ name }) => name,
  example: `kernelModule('br_netfilter')

kernelModule('nf_conntrack', { options: { hashsize: 262144 } })

kernelModule('dccp', { blacklist: true })`,
  holdsData: false,
  notes: [
    'It is stored in /etc/modules-load.d, and its options in /etc/modprobe.d. A module that is built into the kernel counts as loaded.',
    'A module is never reloaded. Changed options and removal take effect at the next boot, and plans warn about changed options until then.',
    'A blacklisted module that is in use, or that drives a device, stays loaded until the next boot, and plans warn about it. A built-in module cannot be blacklisted.',
    'A blacklisted module that has soft dependencies, such as `btrfs`, can still be loaded by name. Plans warn about this.',
    'If an initramfs contains the module, it is rebuilt when the options or the blacklisting change.',
    'In a container, where /proc/sys is read-only, only the files are managed, because the kernel belongs to the container host. The plan warns if a change therefore has no effect.',
  ],
});

export type KernelModuleParams = ParamsOf<typeof kernelModule>;
