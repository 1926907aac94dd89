import { describeAdvice } from './advice/follow.ts';
import { MARIADB } from './advice/mariadb.ts';
import { POSTGRESQL } from './advice/postgresql.ts';

describeAdvice([MARIADB, POSTGRESQL], { hosts: ['h1', 'h2'] });
