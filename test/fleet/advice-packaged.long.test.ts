import { describeAdvice } from './advice/follow.ts';
import { PACKAGED } from './advice/packaged.ts';

// These rows install packages that conflict with those of the other advice suites.
describeAdvice(PACKAGED);
