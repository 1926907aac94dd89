import { defineRole, defineSite, file, service, z } from '@rolecall/roles';

const queue = defineRole({
  name: 'queue',
  params: z.object({ size: z.string() }),
  resources: ({ params }) => {
    const changing = file('/etc/queue.conf', { content: params.size });
    const constant = file('/etc/worker.conf', { content: 'x' });
    return [
      changing,
      constant,
      service('queue', { running: true, restartOn: [changing], restart: 'later' }),
      service('worker', { running: true, restartOn: [constant], restart: 'later' }),
    ];
  },
});

/** Two services defer their restarts, and `size` affects only one of them. */
export default defineSite({
  name: 'deferred-restart',
  parameters: z.object({ size: z.string() }),
  hosts: { a: {} },
  use: ({ parameters }) => {
    queue.on(['a'], parameters);
  },
});
