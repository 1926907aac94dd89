import { act, ask, defineRole, defineSite, file, service, step, z } from '@rolecall/roles';

/** Rolls out member by member and has no cluster probe. Its probe depends on a parameter. */
const relay = defineRole({
  name: 'relay',
  params: z.object({ port: z.number() }),
  cluster: { maxUnavailable: 1 },
  drain: () => [act.command(['drain'])],
  resources: ({ params }) => {
    // The fake agent restarts a service when its declaration changes, so the path contains the port.
    const config = file(`/etc/relay-${params.port}`, { content: '' });
    return [config, service('relay', { running: true, restartOn: [config] })];
  },
  probe: ({ params }) => ask.tcp(params.port),
  recipes: {
    decommission: ({ leaving }) => ({
      steps: [
        step.run('drain', 'drain it', { on: leaving, run: [act.command(['drain'])] }),
        step.remove('remove it', leaving),
      ],
    }),
  },
});

export const relaySite = (port: number) =>
  defineSite({
    name: 'relays',
    hosts: { a: {}, b: {}, c: {} },
    use: () => void relay.on(['a', 'b', 'c'], { port }),
  });

export default relaySite(1);
