import { archive, network, nodeFields, overlap, RANGE } from '@rolecall/kubelet';
import { releaseParam, z } from '@rolecall/roles';
import { JOIN_PORT, POD_RANGE } from './network.ts';

const range = z.string().regex(RANGE, 'expected a CIDR range, such as 10.244.0.0/16');

export const params = z
  .object({
    ...nodeFields,
    /** Node taints. Set to `[]` to let ordinary pods run on the control planes. */
    taints: nodeFields.taints.default([
      { key: 'node-role.kubernetes.io/control-plane', value: '', effect: 'NoSchedule' },
    ]),
    /** Archive of the images that only control planes need. `images` is for all nodes. */
    controlPlaneImages: archive.optional(),
    /**
     * Name or address of a load balancer in front of port 6443 on all control planes. Cannot be changed later. If
     * omitted, nodes find the control planes through `/etc/hosts`.
     */
    endpoint: z
      .string()
      .regex(
        /^([a-z0-9]([a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:.]+\])(:[0-9]{1,5})?$/,
        'expected a host name or IP address (IPv6 in brackets), with an optional port (default 6443)',
      )
      .optional(),
    /** Additional names and addresses for the API server's certificate. */
    names: z.array(z.string().regex(/^[A-Za-z0-9][A-Za-z0-9.:-]*$/, 'expected a host name or IP address')).default([]),
    /** Address ranges for pods and services. They must not be used elsewhere, and cannot be changed later. */
    pods: range.default(POD_RANGE),
    services: range.default('10.96.0.0/12'),
    /**
     * Pod networking: `routes` for static routes between nodes on one network, or `plugin` if you install a CNI plugin
     * yourself.
     * @default 'routes'
     */
    network: network.default('routes'),
    /**
     * External etcd from the `etcd` role: `{ endpoints: kv.cluster.endpoints }`. If omitted, etcd runs on each control
     * plane.
     */
    etcd: z.object({ endpoints: z.array(z.string()).min(1) }).optional(),
    /** Upstream etcd release archive. Its tools are needed to back up and restore the etcd on the control planes. */
    etcdRelease: releaseParam.optional(),
    /** Additional KubeProxyConfiguration settings. Only applied when the cluster is created. */
    proxy: z.record(z.string(), z.json()).default({}),
    ports: z.object({ join: z.int().min(1).max(65_535).default(JOIN_PORT) }).prefault({}),
  })
  .refine(({ pods, services }) => !overlap(pods, services), {
    path: ['pods'],
    message: 'the `pods` and `services` ranges must not overlap',
  });

export type Params = z.output<typeof params>;

/** The site's parameters, plus the ones that a restore, a drill or a replacement adds. */
export type Restoring = Params & {
  readonly restoring?: string;
  /** Takes only the cluster's keys from the backup. */
  readonly keepsData?: boolean;
  readonly tries?: boolean;
  readonly replacing?: boolean;
};
