import { describeAdvice } from './advice/follow.ts';
import { REDIS_VERSIONS } from './advice/redis-versions.ts';

describeAdvice(REDIS_VERSIONS, { hosts: ['h1', 'h2', 'h3', 'h4', 'h5'] });
