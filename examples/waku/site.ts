import { defineSite } from '@rolecall/roles';
import { waku } from '@rolecall/waku';

const nodes = ['node-1', 'node-2', 'node-3'];

export default defineSite({
  name: 'waku-example',
  hosts: Object.fromEntries(nodes.map((name) => [name, {}])),
  use: () => {
    waku.on(nodes, {
      // Serve your build of go-waku at this address.
      release: { version: '0.10.1', url: 'https://files.example.net/waku-0.10.1' },
      cluster: 16,
      store: { retention: '2d' },
    });
  },
});
