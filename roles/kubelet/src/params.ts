import { duration, releaseParam, z } from '@rolecall/roles';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'expected a SHA-256 checksum in lowercase hexadecimal');
const lockable = releaseParam.shape.sha256.pipe(sha256);
const quantity = z.string().regex(/^[0-9]+(\.[0-9]+)?(m|Ki|Mi|Gi)?$/, 'expected a quantity like 500m or 512Mi');
const label = z
  .string()
  .regex(
    /^([a-z0-9.-]{1,253}\/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$/,
    'expected a label name like example.org/disk',
  );
const value = z
  .string()
  .regex(
    /^([A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?)?$/,
    'a value may only contain letters, digits, ".", "_" and "-"',
  );

/** Returns true if the API server allows a node to set this label on itself. */
const mayLabel = (name: string): boolean =>
  !/(^|\.)(kubernetes|k8s)\.io\//.test(name) ||
  /^((kubelet|node)\.kubernetes\.io\/|topology\.kubernetes\.io\/(zone|region)$)/.test(name);

/** A file that hosts download from `url`, or from the controller if there is none. */
export const archive = releaseParam.pick({ url: true, checksums: true }).extend({ sha256: lockable });

/** Parameters shared by workers and control planes. */
export const nodeFields = {
  /** Upstream node archive, with kubeadm, kubelet and kubectl. A `version` is enough. */
  release: releaseParam.extend({
    version: z
      .string()
      .regex(
        /^1\.(3[1-9]|[4-9][0-9])\.[0-9]+$/,
        'expected a version like 1.34.4 (the kubeadm configuration requires 1.31 or later)',
      ),
    sha256: lockable,
    /**
     * Number of leading directories to strip. The upstream archive has three.
     * @default 3
     */
    strip: z.int().min(0).max(10).default(3),
  }),
  /** Archive of container images to load before anything starts. Other images are pulled. */
  images: archive.optional(),
  /** The source of containerd. */
  containerd: z
    .strictObject({
      /**
       * The distribution's package, or Docker's.
       * @default 'containerd', and a host that has Docker's package is refused
       */
      package: z.enum(['containerd', 'containerd.io']).optional(),
      /** Upstream's release archive, to run instead of the version in the package. */
      release: releaseParam
        .extend({
          version: z.string().regex(/^[0-9]+\.[0-9]+\.[0-9]+$/, 'expected a version like 2.2.10'),
          sha256: lockable,
        })
        .optional(),
    })
    .prefault({}),
  /** Mirror URL for each registry: `{ 'registry.k8s.io': 'https://mirror.example.org' }`. */
  mirrors: z
    .record(
      z.string().regex(/^([a-z0-9.-]+(:[0-9]+)?|_default)$/, 'expected a registry host, such as registry.k8s.io'),
      z.string().regex(/^https?:\/\/[^\s"@]+$/, 'a mirror must be a URL without credentials'),
    )
    .default({}),
  /**
   * Sandbox image that holds each pod's network namespace. kubeadm specifies one for each version.
   * @default 'registry.k8s.io/pause:3.10.1'
   */
  pause: z
    .string()
    .regex(/^[A-Za-z0-9./:@_-]+$/, 'expected an image reference like REGISTRY/NAME:TAG')
    .default('registry.k8s.io/pause:3.10.1'),
  /**
   * cgroup driver for both kubelet and containerd.
   * @default 'systemd'
   */
  cgroups: z.enum(['systemd', 'cgroupfs']).default('systemd'),
  /** Resources reserved for the system and kubelet, which pods cannot use. */
  reserved: z.object({ cpu: quantity.default('200m'), memory: quantity.default('512Mi') }).prefault({}),
  labels: z
    .record(
      label.refine(
        mayLabel,
        'a node cannot set this label on itself: Kubernetes reserves the kubernetes.io and k8s.io prefixes',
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
   * How long to wait for pods to be evicted before a change that restarts kubelet or containerd.
   * @default '15m'
   */
  drain: duration.prefault('15m'),
  /**
   * Whether a drain evicts pods with an emptyDir volume, which deletes its data. `refuse` fails the drain and names the pods.
   * @default 'delete', with a warning in every plan
   */
  emptyDirs: z.enum(['delete', 'refuse']).optional(),
  /** Additional KubeletConfiguration settings. */
  settings: z.record(z.string(), z.json()).default({}),
  /** Names of kubeadm preflight checks to ignore: `['SystemVerification']`. */
  ignoreChecks: z
    .array(z.string().regex(/^[A-Za-z0-9_-]+$/, 'expected the name of a kubeadm preflight check'))
    .default([]),
};

const node = z.object(nodeFields);
export type NodeParams = z.output<typeof node>;

/** How pods reach pods on other nodes: through static routes, or through a CNI plugin installed in the cluster. */
export const network = z.enum(['routes', 'plugin']);
export type Network = z.output<typeof network>;

/** The information that a control plane provides to joining nodes. It contains no secrets. */
export const joinParam = z.object({
  version: z.string(),
  /** API endpoint, as `HOST:PORT`. */
  endpoint: z.string(),
  /** Addresses of the endpoint's name, if it is not in DNS. */
  hosts: z.record(z.string(), z.array(z.string())),
  /** URLs from which a host with a certificate for `name` can get a join token. */
  tokens: z.object({ from: z.array(z.string()), name: z.string() }),
  network,
  /** Pod and service ranges, which no host may use. */
  ranges: z.object({ pods: z.string(), services: z.string() }),
});
export type Join = z.output<typeof joinParam>;

export const params = z.object({
  ...nodeFields,
  join: joinParam,
});
export type Params = z.output<typeof params>;
