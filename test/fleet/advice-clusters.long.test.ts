import { CLUSTERS, LOST, MEMBERS, SPARE } from './advice/clusters.ts';
import { describeAdvice } from './advice/follow.ts';

describeAdvice(CLUSTERS, { hosts: [...MEMBERS, LOST, SPARE], suite: 'bookworm' });
