import { controlPlane } from '@rolecall/control-plane';
import type { UseOptions, Where } from '@rolecall/roles';
import type { Databases } from './databases.ts';
import { CONTROL_PLANE } from './releases.ts';
import { externalDatabases } from './roles.ts';

/** The same address ranges that kubespray uses. */
export const RANGES = { services: '10.233.0.0/18', pods: '10.233.64.0/18' } as const;

type After = NonNullable<UseOptions['after']>;

/**
 * Sets up Kubernetes on hosts that run both the control plane and Wire's services. It stores its objects in the site's
 * existing etcd. The databases are registered in the cluster once they are up, their schemas are migrated and the call
 * services are running.
 */
export function kubernetes(
  where: Where,
  kept: Databases,
  { after, calls }: { readonly after: After; readonly calls: After },
) {
  const cluster = controlPlane.on(
    where,
    { ...CONTROL_PLANE, ...RANGES, taints: [], etcd: { endpoints: kept.etcd.cluster.endpoints } },
    // The backups of etcd contain its objects.
    { as: 'kubernetes', after, backups: false },
  );
  return externalDatabases.on(where, kept.places, { after: [cluster, kept.migrations, ...calls] });
}
