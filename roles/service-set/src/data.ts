import { programText } from '@rolecall/roles';
import { serviceSetPaths } from './paths.ts';
import type { AnySet } from './set.ts';

const DATA_PROGRAM = programText(new URL('./data.sh', import.meta.url));

export const statefulServicesOf = ({ services }: AnySet): readonly string[] =>
  Object.keys(services).filter((service) => services[service]?.keepsData === true);

/** Returns the command for a task of data.sh. By default, it covers all stateful services, wherever they are placed now. */
export const dataCommand = (
  set: AnySet,
  task: 'any' | 'list' | 'paths',
  guard: string,
  services = statefulServicesOf(set),
): readonly string[] => ['sh', '-c', DATA_PROGRAM, 'sh', task, guard, serviceSetPaths(set.name).data, ...services];
