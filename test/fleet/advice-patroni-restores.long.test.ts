import { MEMBERS } from './advice/clusters.ts';
import { describeAdvice } from './advice/follow.ts';
import { PATRONI_RESTORES } from './advice/patroni-restores.ts';

describeAdvice([PATRONI_RESTORES], { hosts: MEMBERS, suite: 'bookworm' });
