import { describeAdvice } from './advice/follow.ts';
import { STAND_INS } from './advice/stand-ins.ts';

// Empty packages and programs provoke these refusals.
describeAdvice(STAND_INS, { hosts: ['h1', 'h2'] });
