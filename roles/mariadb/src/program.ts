import { programText } from '@rolecall/roles';
import type { Server } from './decide.ts';

export const PROGRAM = '/usr/local/lib/rolecall/mariadb';
export const PROGRAM_TEXT = programText(new URL('./mariadb.sh', import.meta.url));
export const BACKUP_DEADLINE_MS = 86_400_000;
/** A backup on its way to or from the controller. /var/tmp would let other users plant a link. */
export const ARCHIVE = '/var/backups/mariadb-transfer.xb.zst';

export const task = ({ decided }: Server, ...args: readonly string[]): string[] => [PROGRAM, decided.data, ...args];
