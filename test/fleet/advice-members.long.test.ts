import { describeAdvice } from './advice/follow.ts';
import { MINIO_MEMBERS } from './advice/minio.ts';
import { REDIS_MEMBERS } from './advice/redis.ts';

describeAdvice([REDIS_MEMBERS, MINIO_MEMBERS], { hosts: ['h1', 'h2', 'h3'] });
