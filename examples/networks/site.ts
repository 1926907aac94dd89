import { defineSite } from '@rolecall/roles';
import { waku } from '@rolecall/waku';

export default defineSite({
  name: 'networks-example',
  networks: { private: '10.20.0.0/16', public: '203.0.113.0/24' },
  hosts: {
    'node-1': { address: '10.20.0.1' },
    'node-2': { address: '10.20.0.2' },
    // A spare host that a node can be moved to.
    'node-3': { address: '10.20.0.3' },
  },
  use: () => {
    waku.on(['node-1', 'node-2'], {
      // Serve your build of go-waku at this address.
      release: { version: '0.10.1', url: 'https://files.example.net/waku-0.10.1' },
      cluster: 16,
      store: { retention: '2d' },
      network: 'public',
    });
  },
});
