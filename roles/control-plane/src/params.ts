import { archive, network, nodeFields, overlap, RANGE } from '@rolecall/kubelet';
import { releaseParam, z } from '@rolecall/roles';

const range = z.string().regex(RANGE, 'a range of addresses is written as 10.244.0.0/16');

export const params = z
  .object({
    ...nodeFields,
    /** Empty where pods of everybody may run here too. */
    taints: nodeFields.taints.default([
      { key: 'node-role.kubernetes.io/control-plane', value: '', effect: 'NoSchedule' },
    ]),
    /** Images that only a control plane runs; `images` are those of every node. */
    controlPlaneImages: archive.optional(),
    /** The name or address of a load balancer before port 6443 of all control planes; it holds for good. Without one, nodes know all of them by `/etc/hosts`. */
    endpoint: z
      .string()
      .regex(
        /^([a-z0-9]([a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:.]+\])(:[0-9]{1,5})?$/,
        'the endpoint is a name or an address (of IPv6 in brackets), and a port where that is not 6443',
      )
      .optional(),
    /** Further names and addresses under which people reach the API. */
    names: z.array(z.string().regex(/^[A-Za-z0-9][A-Za-z0-9.:-]*$/, 'a name is a host name or an address')).default([]),
    /** Addresses of pods and of services; nothing else may have them. They hold for good. */
    pods: range.default('10.244.0.0/16'),
    services: range.default('10.96.0.0/12'),
    /** `routes` between nodes of one network; `plugin`: one that you put into the cluster. */
    network: network.default('routes'),
    /** An etcd of its own, from the role `etcd`: `{ endpoints: kv.cluster.endpoints }`. Left out: one on each control plane. */
    etcd: z.object({ endpoints: z.array(z.string()).min(1) }).optional(),
    /** Upstream's archive of etcd, whose programs make and read backups of the etcd on control planes. */
    etcdRelease: releaseParam.optional(),
    /** More settings of kube-proxy, as its configuration has them. They count when the cluster is founded. */
    proxy: z.record(z.string(), z.json()).default({}),
    ports: z.object({ join: z.int().min(1).max(65_535).default(9346) }).prefault({}),
  })
  .refine(({ pods, services }) => !overlap(pods, services), {
    path: ['pods'],
    message: 'pods and services have addresses in common: give them ranges that do not overlap',
  });

export type Params = z.output<typeof params>;

/** The site's parameters, plus the ones that a restore, a drill or a replacement adds. */
export type Restoring = Params & {
  readonly restoring?: string;
  readonly tries?: boolean;
  readonly replacing?: boolean;
};
