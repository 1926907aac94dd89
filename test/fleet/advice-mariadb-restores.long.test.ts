import { describeAdvice } from './advice/follow.ts';
import { MARIADB_RESTORES } from './advice/mariadb-restores.ts';

describeAdvice([MARIADB_RESTORES], { hosts: ['h1', 'h2'] });
