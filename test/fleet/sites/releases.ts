import { act, defineRole, defineSite, file, job, z } from '@rolecall/roles';

const params = z.object({ release: z.string() });

const shop = defineRole({
  name: 'shop',
  params,
  resources: ({ params: { release } }) => [
    file('/etc/shop-release', { content: release }),
    file(`/etc/shop-only-${release}`, { content: '' }),
  ],
  jobs: ({ params: { release } }) => [
    job('migrate', { key: release, run: [act.command(['sh', '-c', 'echo "$1" >>/root/migrations', 'sh', release])] }),
  ],
});

const base = defineRole({
  name: 'base',
  resources: () => [file('/etc/shop-base', { content: 'the same in every release' })],
});

export default defineSite({
  name: 'shop',
  parameters: params,
  hosts: { 'web-1': {}, 'web-2': {} },
  use: ({ parameters }) => {
    shop.on(['web-1', 'web-2'], parameters);
    base.on(['web-1', 'web-2']);
  },
});
