import type { S3Server } from '../../test/fleet/backups/s3-server.ts';
import type { BackupSubject } from '../../test/fleet/backups/subject.ts';
import type { Fleet } from '../../test/fleet/harness/fleet.ts';
import type { LabHost } from '../../test/lab/lab.ts';

/** The S3 server's certificate on the measured host. */
export const AUTHORITY_FILE = '/etc/bench-s3.crt';
export const TIMEOUT_MS = 3_600_000;

export interface Bench {
  readonly fleet: Fleet;
  readonly host: LabHost;
  readonly s3: S3Server;
}

/** A role to measure on one host. Each file in the subjects directory exports one as `subject`. */
export interface BenchSubject {
  readonly role: BackupSubject;
  /** Adds this much incompressible data, and waits until it is on disk. */
  write(bench: Bench, bytes: number): Promise<void>;
  /** Returns a shell script that takes a full backup without Rolecall, to an empty `BUCKET/PREFIX`. */
  bareScript(bench: Bench, target: string): string | Promise<string>;
}
