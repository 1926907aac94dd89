import { controlPlane } from '@rolecall/control-plane';
import { kubelet } from '@rolecall/kubelet';
import { defineSite } from '@rolecall/roles';

const workers = ['worker-1', 'worker-2'];

const node = { release: { version: '1.34.3' } } as const;

export default defineSite({
  name: 'kubernetes-example',
  hosts: Object.fromEntries(['control-1', ...workers].map((name) => [name, {}])),
  use: () => {
    const cluster = controlPlane.on(['control-1'], { ...node });
    kubelet.on(workers, { ...node, join: cluster.cluster, labels: { 'example.org/disk': 'fast' } });
  },
});
