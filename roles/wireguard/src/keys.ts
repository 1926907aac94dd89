import { createHash } from 'node:crypto';
import { act, command, defineRole, directory, file, job, pkg, z } from '@rolecall/roles';
import { interfaceName } from './params.ts';
import { PROGRAM, PROGRAM_TEXT, task } from './program.ts';

export const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

/**
 * Creates a private key on each host. The mesh depends on the job `ready`, so when a host is added or rebuilt, the mesh
 * is planned only after that host has its key.
 */
export const wireguardKeys = defineRole({
  name: 'wireguard-keys',
  needs: { families: { debian: 'tested' } },
  params: z.object({ interface: interfaceName }),
  resources: ({ params }) => [
    pkg('wireguard-tools', { remove: 'keep' }),
    directory('/usr/local/lib/rolecall'),
    file(PROGRAM, { content: PROGRAM_TEXT, mode: 0o755 }),
    command(`create the private key of ${params.interface}`, {
      argv: task(params.interface, 'create-key'),
      unless: task(params.interface, 'has-key'),
    }),
  ],
  jobs: ({ params, peers }) => [
    job('ready', {
      key: digestOf([
        params.interface,
        peers.map(({ name, facts }) => [name, facts.os && 'machineId' in facts.os && facts.os.machineId]),
      ]),
      run: [act.command(task(params.interface, 'has-key'), { name: 'check the private key' })],
      outputs: () => true,
    }),
  ],
});
