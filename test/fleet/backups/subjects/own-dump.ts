import type { BackupSubject } from '../subject.ts';
import { IMPORT_LEDGER, subject as withDirectory } from './own-directory.ts';

export const subject: BackupSubject = {
  ...withDirectory,
  size: 1,
  repository: 'directory',
  site: async (_, hosts) => ({
    imports: [IMPORT_LEDGER],
    use: `ledger.on(${JSON.stringify(hosts)}, { dumps: true });`,
  }),
  filled: ['100 5050'],
};
