export type { BackupManifest } from './manifest.ts';
export { FORMER_STORE, migrateToPostgres, migrateToSqlite } from './migrate.ts';
export { discardPart, readBackup } from './read.ts';
export { type Restored, restoreBackup } from './restore.ts';
export { decryptIfSealed, type Keys, type SealedFor, type Sealing, sealingFor } from './sealed.ts';
export { verifyBackup } from './verify.ts';
export { streamBackup } from './write.ts';
export { writeAll } from './write-all.ts';
