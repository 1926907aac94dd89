import { ask, command, defineRole, file, secretParam, z } from '@rolecall/roles';

/** Keeps a secret in one file and private text in another. It runs a program in every way that a plan can. */
export const app = defineRole({
  name: 'app',
  params: z.object({ password: secretParam(), note: z.string() }),
  observe: { user: () => ask.command(['id']) },
  decide: () => ({}),
  resources: ({ params }) => [
    file('/etc/app/password', { content: `${params.password}`, mode: 0o600 }),
    file('/etc/app/note', { content: params.note, mode: 0o600 }),
    command('set up', { argv: ['set-up'], unless: ['is-set-up'] }),
  ],
});
