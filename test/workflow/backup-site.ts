import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Answer, Ask, Sha256 } from '@rolecall/protocol';
import { type BackupPart, scheduledBackupId } from '@rolecall/protocol/backups/record';
import type { Environments } from '../access/environments.ts';

export const HOUR_MS = 3_600_000;
const ANSWER_BYTES = 160 * 1024;

export const uploadWith = (fleet: Environments, backups: object | false): Promise<Sha256> =>
  fleet.upload('backed-up', { backups: btoa(JSON.stringify(backups)) });

export const partAt = (started: number, changes: Partial<BackupPart> = {}): BackupPart => ({
  ...{ format: 1, id: scheduledBackupId(started), host: 'staging-1', members: ['staging-1'], state: 'complete' },
  ...{ started, updated: started, store: 'restic', snapshot: 'abcdef01', bytes: 2048, sentBytes: 512, ...changes },
});

export function writeParts(repository: string, ...parts: readonly BackupPart[]): void {
  const catalog = join(repository, 'shop/ledger/catalog');
  const snapshots = join(repository, 'shop/ledger/restic/snapshots');
  for (const directory of [catalog, snapshots]) mkdirSync(directory, { recursive: true });
  writeFileSync(join(snapshots, 'abcdef01'), '');
  for (const part of parts) writeFileSync(join(catalog, `${part.id}.${part.host}.json`), JSON.stringify(part));
}

/** Simulates a host that has these files. */
export const answerWith =
  (files: ReadonlyMap<string, string>) =>
  (ask: Ask): Answer => {
    if (ask.ask === 'file') {
      const text = files.get(ask.path);
      if (text === undefined) return { is: 'absent', reason: 'no such file' };
      const content = text.slice(0, ANSWER_BYTES);
      return { is: 'value', value: { size: text.length, content, ...(content !== text && { cut: true }) } };
    }
    const [program, path = '', size, skip] =
      ask.ask === 'command' ? ask.argv.map((word) => word.split('=').at(-1)) : [];
    const stdout =
      program === 'dd'
        ? files
            .get(path)
            ?.slice(Number(size) * Number(skip))
            .slice(0, Number(size))
        : '';
    return { is: 'value', value: { exitCode: 0, stdout: stdout ?? '', stderr: '' } };
  };
