import { defineKind, z } from '@rolecall/roles';
import { nameOf } from './manifest.ts';

const name = z.string().min(1).max(253);

/** The fields that every object has. All others are passed to the server unchecked. */
export const manifest = z.looseObject({
  apiVersion: name.regex(/^([a-z0-9.-]+\/)?v[a-z0-9]+$/, 'expected an API version such as v1 or apps/v1'),
  kind: name.regex(/^[A-Z][A-Za-z0-9]*$/, 'expected a Kubernetes kind such as Deployment'),
  metadata: z.looseObject({
    name: name.regex(
      /^[A-Za-z0-9]([A-Za-z0-9:._-]*[A-Za-z0-9])?$/,
      'an object name may only contain letters, digits, "-" and "."',
    ),
    namespace: name
      .regex(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/, 'a namespace may only contain lowercase letters, digits and "-"')
      .optional(),
  }),
});

export const object = defineKind({
  kind: 'kubernetes.object',
  summary: 'An object in a Kubernetes cluster, applied through a host that has kubectl.',
  params: z.strictObject({
    manifest: manifest.describe(
      "The object's Kubernetes manifest. Its API group, kind, namespace and name form the key.",
    ),
    kubeconfig: z
      .string()
      .max(4096)
      .regex(/^\/[^\0]+$/, 'must be an absolute path')
      .default('/etc/kubernetes/admin.conf')
      .describe('Path of the kubeconfig on the host, which selects the cluster and user.'),
    wait: z
      .boolean()
      .default(true)
      .describe(
        'Whether later resources wait for it to be ready. A Deployment, StatefulSet or DaemonSet is ready once rolled out, a Job once complete, and a CustomResourceDefinition once established. Other objects are ready immediately.',
      ),
    timeoutMs: z
      .int()
      .min(1_000)
      .max(86_400_000)
      .default(300_000)
      .describe('How long to wait for it to become ready, in milliseconds.'),
    force: z
      .boolean()
      .default(false)
      .describe('Whether to take over fields that another field manager has set differently.'),
  }),
  key: ({ manifest: declared, kubeconfig }) => nameOf(declared, kubeconfig),
  alongside: () => ({}),
  holdsData: false,
  example: `kubeObject({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'database', namespace: 'shop' },
  stringData: { password: params.password },
})`,
  notes: [
    'Uses server-side apply with the field manager `rolecall`. Only fields in the manifest are managed, so values set by an autoscaler, a controller or a default are neither shown as differences nor reverted. A field that you remove from the manifest is removed from the object, unless another manager also owns it.',
    'A plan shows the result of a server-side dry run. Values in a Secret are never shown.',
    'If another field manager has set a field to a different value, the plan reports the conflict and an apply fails. Remove the field from the manifest, or take ownership with `force`.',
    'A Namespace, PersistentVolume, PersistentVolumeClaim or CustomResourceDefinition stays when it is no longer declared, because it may hold data.',
    'Declare an object on one host only. [Put objects into a Kubernetes cluster](../../how-to/clusters/kubernetes-objects.md) explains how another host takes it over.',
    'A rollback restores what Rolecall previously declared. It warns that it cannot restore a Secret, or values that `force` took from another field manager.',
    "A Job's template is immutable, so give each new Job a new name. A failed Job fails every apply until you delete it.",
  ],
  provider: new URL('./provider.ts', import.meta.url),
});
