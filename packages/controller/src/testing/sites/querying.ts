import { ask, defineRole, defineSite, file, secretParam, service, z } from '@rolecall/roles';

/** A cluster whose probe sends a password, if it has one. */
const cache = defineRole({
  name: 'cache',
  params: z.object({ version: z.number(), password: secretParam().optional() }),
  cluster: { maxUnavailable: 1 },
  observe: { state: ({ params }) => ask.command([`version-${params.version}`]) },
  decide: () => ({}),
  resources: ({ params }) => {
    const config = file(`/etc/cache-${params.version}`, { content: `${params.password ?? ''}` });
    return [config, service('cache', { running: true, restartOn: [config] })];
  },
  probe: ({ params: { password } }) => ask.redis(['PING'], { port: 6379, ...(password && { password }) }),
});

interface Options {
  readonly version: number;
  readonly hasPassword?: boolean;
}

/** Names its version in what its role observes, and in what its preflight looks up. */
export const queryingSite = ({ version, hasPassword = false }: Options) =>
  defineSite({
    name: 'querying',
    hosts: { a: {}, b: {} },
    names: { [`version-${version}.example.net`]: {} },
    use: ({ secret }) => {
      cache.on(['a', 'b'], { version, ...(hasPassword && { password: secret('store/password') }) });
    },
  });
