import { Grants } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { readSavedText } from '@rolecall/protocol/saved-text';
import { z } from 'zod';

const name = z.string().regex(/^[a-z0-9][a-z0-9-]{0,39}$/, 'use at most 40 lowercase letters, digits and "-"');
const path = z.string().startsWith('/', 'expected an absolute path');
const environment = z.record(z.string(), z.string()).optional();
const prefix = z.string().regex(/^([\w.-]+\/)+$/, 'expected the start of secret names, such as "prod/"');
const hasUniqueNames = (items: readonly { readonly name: string }[]): boolean =>
  new Set(items.map((item) => item.name)).size === items.length;

const SecretStore = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('sops'), prefix, environment, file: path, program: z.string().default('sops') }),
  z.strictObject({
    type: z.literal('vault'),
    prefix,
    environment,
    address: z.url({ protocol: /^https?$/ }),
    /** The mount of a key-value engine, optionally followed by a directory. */
    path: z.string().regex(/^\w[\w./-]*$/),
    tokenFile: path.optional(),
    program: z.string().default('vault'),
  }),
  z.strictObject({
    type: z.literal('program'),
    prefix,
    environment,
    command: z
      .array(z.string())
      .refine(
        ([program, ...args]) => !program?.includes('{}') && args.some((arg) => arg.includes('{}')),
        'an argument, and not the program, must contain {} for the name of the secret',
      ),
  }),
]);
export type SecretStore = z.infer<typeof SecretStore>;

const NoticeEvent = z.enum([
  'run-failed',
  'run-waiting',
  'notifications-dropped',
  'automatic-blocked',
  'expiry-blocked',
  'certificate',
  'drift',
  'drift-unknown',
  'commit-failed',
  'commit-waiting',
  'commit-dropped',
  'fetch-failed',
  'approval-requested',
  'schedule-failed',
  'schedule-skipped',
  'rotation-failed',
  'rotation-waiting',
  'backup-late',
  'backup-failed',
]);

const Endpoint = z.strictObject({
  name,
  type: z.enum(['webhook', 'slack', 'alertmanager']),
  url: z.url({ protocol: /^https?$/ }).refine((url) => !/^\w+:\/\/[^/]*@/.test(url), 'put credentials in `headers`'),
  headers: z.record(z.string(), z.string()).optional(),
  events: z.array(NoticeEvent).min(1).optional(),
});
export type Endpoint = z.infer<typeof Endpoint>;

const CiRule = z
  .strictObject({
    name,
    provider: z.enum(['github', 'gitlab']),
    issuer: z.url({ protocol: /^https$/ }),
    caFile: path.optional(),
    audience: z.string().min(1),
    repository: z.string().min(1),
    branch: z.string().min(1).optional(),
    pullRequests: z.literal(true).optional(),
    /** Further claims that must have exactly these values. */
    claims: z.record(z.string(), z.string()).default({}),
    grants: Grants,
  })
  .refine(
    (rule) => (rule.branch === undefined) !== (rule.pullRequests === undefined),
    'set either `branch` or `pullRequests`',
  );
export type CiRule = z.infer<typeof CiRule>;

/** The file of `serve --integrations`. It names programs to run, so it is deliberately kept out of the store. */
const Integrations = z.strictObject({
  secretStores: z
    .array(SecretStore)
    .max(64)
    .refine(
      (all) => !all.some((a) => all.some((b) => a !== b && a.prefix.startsWith(b.prefix))),
      'prefixes must not overlap',
    )
    .default([]),
  notifications: z.array(Endpoint).max(16).refine(hasUniqueNames, 'names must be unique').default([]),
  ci: z.array(CiRule).max(256).refine(hasUniqueNames, 'names must be unique').default([]),
  git: z.strictObject({ environment }).default({}),
});
export type Integrations = z.infer<typeof Integrations>;

/** @throws ControllerError `bad_integrations` */
export function readIntegrations(file: string | undefined): Integrations {
  try {
    return Integrations.parse(file === undefined ? {} : JSON.parse(readSavedText(file)));
  } catch (cause) {
    const reason =
      cause instanceof z.ZodError
        ? cause.issues.map((issue) => [issue.path.join('.'), issue.message].filter(Boolean).join(': ')).join('; ')
        : (cause as Error).message;
    throw new ControllerError('bad_integrations', `invalid integrations file ${file}: ${reason}`, { cause });
  }
}
