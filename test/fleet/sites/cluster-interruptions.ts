import { redis } from '@rolecall/redis';
import { defineRole, defineSite, reboot, service, unit } from '@rolecall/roles';

const members = ['db-1', 'db-2', 'db-3'];

const limits = defineRole({
  name: 'limits',
  resources: () => {
    const dropIn = unit('redis-server.service', { dropIn: 'tasks', content: '[Service]\nTasksMax=777\n' });
    return [dropIn, service('redis-server', { enabled: true, running: true, restartOn: [dropIn] })];
  },
});

const tuning = defineRole({ name: 'tuning', resources: () => [reboot('huge pages', { when: 'once' })] });

/** A Redis cluster, and two roles that know nothing about it. */
export default defineSite({
  name: 'cache',
  hosts: Object.fromEntries(members.map((name) => [name, { labels: { server: name } }])),
  use: ({ secret }) => {
    redis.on(members, { metrics: false, password: secret('redis/password') });
    limits.on(members);
    tuning.on(members);
  },
});
