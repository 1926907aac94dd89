import { describeAdvice } from './advice/follow.ts';
import { POSTGRESQL_BACKUPS } from './advice/postgresql-backups.ts';

describeAdvice([POSTGRESQL_BACKUPS]);
