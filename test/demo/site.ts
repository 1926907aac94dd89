import { defineRole, defineSite, directory, file, z } from '@rolecall/roles';

const Parameters = z.object({ dir: z.string(), owner: z.string(), group: z.string() });

const greeter = defineRole({
  name: 'greeter',
  params: Parameters,
  resources: ({ params: { dir, ...ownership }, host }) => [
    directory(dir, ownership),
    file(`${dir}/greeter.conf`, { ...ownership, content: `greeting = hello\nhost = ${host.name}\n` }),
  ],
});

export default defineSite({
  name: 'demo',
  parameters: Parameters,
  hosts: { local: {} },
  use: ({ parameters }) => {
    greeter.on('local', parameters);
  },
});
