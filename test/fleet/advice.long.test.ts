import { DATABASES } from './advice/databases.ts';
import { DOCKER } from './advice/docker.ts';
import { FILES } from './advice/files.ts';
import { describeAdvice } from './advice/follow.ts';
import { PROGRAMS } from './advice/programs.ts';
import { BASE, ROLES } from './advice/roles.ts';
import { SYSTEM } from './advice/system.ts';

// The firewall of the base role comes last, because it affects the others.
describeAdvice([...FILES, ...SYSTEM, ...PROGRAMS, ...DATABASES, ...ROLES, DOCKER, BASE]);
