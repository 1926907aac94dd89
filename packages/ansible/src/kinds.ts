import { ansibleTask } from './host-task/resource.ts';
import { ansibleModule } from './module-kind/resource.ts';

/** The kinds whose packs this package provides. */
export const ansibleKinds = [ansibleModule, ansibleTask] as const;
