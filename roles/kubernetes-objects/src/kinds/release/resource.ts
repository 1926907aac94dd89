import { defineKind, z } from '@rolecall/roles';

const label = (what: string) =>
  z
    .string()
    .max(53)
    .regex(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/, `${what} name may only contain lowercase letters, digits and "-"`);

export const release = defineKind({
  kind: 'kubernetes.release',
  summary: 'A Helm release in a Kubernetes cluster, managed through a host that has helm.',
  params: z.strictObject({
    name: label('a release').describe('The release name. Together with the namespace, it forms the key.'),
    namespace: label('a namespace').describe('The namespace, which must exist: declare it first.'),
    chart: z
      .string()
      .max(4096)
      .regex(
        /^(\/[^\0]+|oci:\/\/[a-z0-9][a-z0-9.:/_-]*)$/,
        'expected a path on the host, or a reference such as oci://registry.example.net/charts/web',
      )
      .describe('The chart: a directory or archive on the host, or a registry reference (`oci://…`).'),
    version: z
      .string()
      .max(200)
      .regex(/^v?\d+\.\d+\.\d+([-+][0-9A-Za-z.+-]+)?$/, 'expected a chart version like 1.2.3')
      .describe('The version of the chart, as in its Chart.yaml.'),
    digest: z
      .string()
      .regex(/^[0-9a-f]{64}$/, 'a checksum must be 64 hexadecimal digits')
      .optional()
      .describe('The SHA-256 of the chart archive. Changing it triggers an upgrade, even if the version is the same.'),
    values: z
      .record(z.string(), z.unknown())
      .default({})
      .describe('Values that override those of the chart. They may contain secrets.'),
    kubeconfig: z
      .string()
      .max(4096)
      .regex(/^\/[^\0]+$/, 'must be an absolute path')
      .default('/etc/kubernetes/admin.conf')
      .describe('Path of the kubeconfig on the host, which selects the cluster and user.'),
    timeoutMs: z
      .int()
      .min(1_000)
      .max(86_400_000)
      .default(600_000)
      .describe('How long to wait for all objects to become ready before rolling back, in milliseconds.'),
  }),
  key: ({ namespace, name, kubeconfig }) =>
    `${namespace}/${name}${kubeconfig === '/etc/kubernetes/admin.conf' ? '' : `@${kubeconfig}`}`,
  alongside: () => ({}),
  holdsData: false,
  example: `artifact('/opt/charts/web', { version: '1.4.0', url: 'https://charts.example.net/web-1.4.0.tgz', strip: 1 })
helmRelease('web', {
  namespace: 'shop',
  chart: '/opt/charts/web/current',
  version: '1.4.0',
  values: { replicas: 3, database: { password: params.password } },
})`,
  notes: [
    'A plan compares the chart version and the given values. With `kubectl` and a current agent, it also warns if an object was deleted, or a field that the chart sets was changed. That alone does not cause an upgrade.',
    "An apply waits until all of the chart's objects are ready. On timeout, an upgrade is rolled back to the previous revision, and a first installation is removed.",
    "To use a chart from the controller's artifact store, declare an `artifact` before the release. Set `digest` to detect a chart that changed without a new version.",
    'Removing the release uninstalls all of its objects, except those that the chart marks to keep. The plan lists the PersistentVolumeClaims that will be deleted.',
    'A rollback returns to the revision before the run. Helm keeps the last ten.',
  ],
  provider: new URL('./provider.ts', import.meta.url),
});
