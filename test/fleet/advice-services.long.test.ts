import { BACKUPS } from './advice/backups.ts';
import { describeAdvice } from './advice/follow.ts';
import { HOST_SETTINGS } from './advice/host-settings.ts';
import { SERVERS } from './advice/servers.ts';
import { SERVICES, SSH_AND_FIREWALL } from './advice/services.ts';
import { STORAGE } from './advice/storage.ts';

// A role takes over a server only once, so these rows cannot share a host with those of advice.long.test.ts.
describeAdvice([...STORAGE, ...HOST_SETTINGS, BACKUPS, ...SERVERS, ...SERVICES, SSH_AND_FIREWALL]);
