import { type DataSet, programText } from '@rolecall/roles';
import { DATA, KEY, MESSAGES } from './paths.ts';

const REJOIN = programText(new URL('./rejoin.sh', import.meta.url));

/** A node's key and stored messages. */
export const nodeData = (): DataSet => ({
  name: 'waku',
  unit: 'waku.service',
  paths: [DATA, MESSAGES],
  hasData: ['test', '-s', KEY],
  rejoin: ['sh', '-c', REJOIN, 'rejoin', KEY, `${DATA}/.rolecall-member`, MESSAGES],
  advice: "Attach this node's volume again, or restore its key onto a blank one with `controller identity restore`.",
  // The plan already refuses a missing or different key. The guard's own check would also block the apply that restores it.
  checkInPlan: false,
});
