import { duration, releaseParam, z } from '@rolecall/roles';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'a checksum is a SHA-256 in lower-case hexadecimal');
const quantity = z.string().regex(/^[0-9]+(\.[0-9]+)?(m|Ki|Mi|Gi)?$/, 'an amount is written as 500m or 512Mi');
const label = z
  .string()
  .regex(
    /^([a-z0-9.-]{1,253}\/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$/,
    'a label is named as example.org/disk',
  );
const value = z
  .string()
  .regex(/^([A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?)?$/, 'a value has letters, digits, ".", "_" and "-"');

/** What a node may say of itself, as the API server sees it. */
const mayLabel = (name: string): boolean =>
  !/(^|\.)(kubernetes|k8s)\.io\//.test(name) ||
  /^((kubelet|node)\.kubernetes\.io\/|topology\.kubernetes\.io\/(zone|region)$)/.test(name);

/** A file that hosts fetch: from the controller, which has it, unless there is an address. */
export const archive = z.object({ sha256, url: z.string().optional() });

/** What is said of a node, whatever runs on it. */
export const nodeFields = {
  /** Upstream's archive for nodes, with kubeadm, kubelet and kubectl. */
  release: releaseParam.extend({
    version: z
      .string()
      .regex(
        /^1\.(3[1-9]|[4-9][0-9])\.[0-9]+$/,
        'a version is written as 1.34.4, and kubeadm takes its settings from 1.31 on',
      ),
    sha256,
    /** Folders above the programs: upstream's archive has three. */
    strip: z.int().min(0).max(10).default(3),
  }),
  /** Container images that are loaded before anything starts; the others are pulled. */
  images: archive.optional(),
  /** Where images of a registry are pulled from instead: `{ 'registry.k8s.io': 'https://mirror.example.org' }`. */
  mirrors: z
    .record(
      z
        .string()
        .regex(/^([a-z0-9.-]+(:[0-9]+)?|_default)$/, 'a registry is named by its host, such as registry.k8s.io'),
      z.string().regex(/^https?:\/\/[^\s"@]+$/, 'a mirror is an address without a password'),
    )
    .default({}),
  /** The image that holds the network of each pod. kubeadm names it for each version. */
  pause: z
    .string()
    .regex(/^[A-Za-z0-9./:@_-]+$/, 'an image is named as REGISTRY/NAME:TAG')
    .default('registry.k8s.io/pause:3.10.1'),
  /** Who makes control groups, for kubelet and containerd alike. */
  cgroups: z.enum(['systemd', 'cgroupfs']).default('systemd'),
  /** What pods cannot have, so that the system and kubelet always do. */
  reserved: z.object({ cpu: quantity.default('200m'), memory: quantity.default('512Mi') }).prefault({}),
  labels: z
    .record(
      label.refine(
        mayLabel,
        'a node may not give itself this label: Kubernetes keeps names of kubernetes.io and k8s.io to itself',
      ),
      value,
    )
    .default({}),
  taints: z
    .array(
      z.object({
        key: label,
        value: value.default(''),
        effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']),
      }),
    )
    .default([]),
  /**
   * Whether a drain evicts pods with an emptyDir volume, which deletes its data. `refuse` fails the drain and names the pods.
   * @default 'delete', with a warning in every plan
   */
  emptyDirs: z.enum(['delete', 'refuse']).optional(),
  /** More of kubelet's own settings, as its configuration file has them. */
  settings: z.record(z.string(), z.json()).default({}),
  /** Checks of kubeadm that may fail, by its names: `['SystemVerification']`. */
  ignoreChecks: z.array(z.string().regex(/^[A-Za-z0-9_-]+$/, 'a check is named as kubeadm does')).default([]),
};

const node = z.object(nodeFields);
export type NodeParams = z.output<typeof node>;

/** How pods reach pods of other nodes: by plain routes, or by a plugin that is put into the cluster. */
export const network = z.enum(['routes', 'plugin']);
export type Network = z.output<typeof network>;

/** What a control plane tells those who join it. There is no secret in it. */
export const joinParam = z.object({
  version: z.string(),
  /** Where the API answers, as `HOST:PORT`. */
  endpoint: z.string(),
  /** Where that name leads, if no name server knows it. */
  hosts: z.record(z.string(), z.array(z.string())),
  /** Where a host with a certificate for `name` gets a token. */
  tokens: z.object({ from: z.array(z.string()), name: z.string() }),
  network,
  /** Addresses that no host may have. */
  ranges: z.object({ pods: z.string(), services: z.string() }),
});
export type Join = z.output<typeof joinParam>;

export const params = z.object({
  ...nodeFields,
  join: joinParam,
  /** How long pods may take to go to other nodes before a change that restarts kubelet or containerd. */
  drain: duration.prefault('15m'),
});
export type Params = z.output<typeof params>;
