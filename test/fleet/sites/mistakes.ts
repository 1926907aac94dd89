import { command, defineRole, defineSite, file, service, unit, z } from '@rolecall/roles';

const units = defineRole({
  name: 'units',
  resources: () => [unit('shop.service', { content: '[Service]\nExecStart=/bin/sleep infinity\n' })],
});

const shop = defineRole({
  name: 'shop',
  params: z.object({ root: z.string(), program: z.string() }),
  resources: ({ params }) => {
    const page = file(`${params.root}/index.html`, { content: 'Welcome\n' });
    return [
      page,
      service('shop', { running: true }),
      service('never-installed', { masked: true }),
      command('flush', { argv: [params.program], creates: '/srv/flushed' }),
    ];
  },
});

/** A correct site, into which a test puts a newcomer's mistakes. */
export default defineSite({
  name: 'mistakes',
  hosts: { h1: {} },
  use: () => {
    units.on('h1');
    shop.on('h1', { root: '/srv', program: 'sync' });
  },
});
