import type { InstanceId, RunId } from '@rolecall/protocol';
import type { Define } from '../define.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { describeFault } from '../print-error.ts';

/** `controller why INSTANCE`: shows which gate is blocking an instance, in its current run or a given one. */
export const define: Define = (command, context) => {
  command
    .argument('<instance>', 'for example redis@db-1, or a job: cassandra.schema')
    .option('--run <run>', 'the run to inspect (default: the running apply that has the instance, or else the latest)')
    .action(async (instance: string, options: { readonly run?: string }) => {
      const result = await openClient(context).call('why', {
        instance: (instance.includes('@') ? instance : `${instance}@-`) as InstanceId,
        run: (options.run ?? null) as RunId | null,
      });
      const fault = result.fault === null ? [] : [describeFault(result.fault)];
      const reasons = [...result.reasons.map(pasteable), ...fault];
      context.stdout.write(`${(reasons.length === 0 ? [`nothing is blocking ${instance}`] : reasons).join('\n')}\n`);
    });
};
