import { describeAdvice } from './advice/follow.ts';
import { PACKAGED } from './advice/packaged.ts';

// These rows install packages that would break the other advice suites.
describeAdvice(PACKAGED);
