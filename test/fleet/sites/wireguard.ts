import { defineSite, z } from '@rolecall/roles';
import { wireguard } from '@rolecall/wireguard';

/** A mesh as the site's private network. */
export default defineSite({
  name: 'mesh',
  parameters: z.object({ members: z.string() }),
  networks: { private: '10.77.0.0/24' },
  hosts: {
    a: { addresses: { private: '10.77.0.1' } },
    b: { addresses: { private: '10.77.0.2' } },
    c: { addresses: { private: '10.77.0.3' } },
  },
  use: ({ parameters: { members } }) => {
    wireguard.on(members.split('+'), { subnet: '10.77.0.0/24', userspace: true, metrics: true });
  },
});
