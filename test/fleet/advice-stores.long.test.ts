import { BACKUP_SPACE } from './advice/backup-space.ts';
import { ETCD } from './advice/etcd.ts';
import { describeAdvice } from './advice/follow.ts';
import { MINIO } from './advice/minio.ts';
import { REDIS } from './advice/redis.ts';

describeAdvice([MINIO, ETCD, REDIS, BACKUP_SPACE]);
