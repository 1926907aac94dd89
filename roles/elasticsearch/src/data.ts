import { command, type DataSet, type Declared, type HostContext } from '@rolecall/roles';
import { task } from './config.ts';
import { snapshotProgram } from './host-programs.ts';
import { paramsOn } from './nodes.ts';
import type { Params } from './params.ts';
import { MEMBER_OF } from './paths.ts';

const isGivenUp = ({ host, peers, params }: HostContext<Params>): boolean =>
  peers.length > 1 && params.replace.includes(host.name);

/** Declares a node's data. A node that fails its start guard rejoins empty if the others have every shard. */
export function data(context: HostContext<Params>): DataSet {
  const { use, host, peers, params } = context;
  const path = paramsOn(host, params).data;
  const common = {
    name: 'elasticsearch',
    unit: 'elasticsearch.service',
    paths: [path],
    hasData: task('has-data'),
    identify: snapshotProgram.argv('identify'),
    position: snapshotProgram.argv('position'),
    count: snapshotProgram.argv('count'),
  };
  if (peers.length === 1) {
    const advice = `This is the only node, so mount or restore ${path}. To start over with an empty cluster, apply the site once without this role, empty ${path}, delete ${MEMBER_OF}, and apply.`;
    return { ...common, advice };
  }
  return {
    ...common,
    isMember: task('is-member'),
    rejoin: task('rejoin'),
    advice: `Mount ${path} again. If its data is permanently lost, run: controller replace ${use}@${host.name}`,
    // `reset` would let stale data start unchanged. Instead, `rejoin` sets it aside and the earlier refusal is ignored.
    checkInPlan: !isGivenUp(context),
  };
}

/** Lets the start guard set aside the data of a node that the site lists in `replace`. */
export const giveUp = (context: HostContext<Params>): readonly Declared[] =>
  isGivenUp(context)
    ? [
        command('give up the data of this node', {
          argv: task('give-up'),
          unless: task('given-up'),
          onInterrupted: 'rerun',
        }),
      ]
    : [];
