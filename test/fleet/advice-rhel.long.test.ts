import { describeAdvice } from './advice/follow.ts';
import { RHEL } from './advice/rhel.ts';

describeAdvice(RHEL, { suite: 'el9' });
