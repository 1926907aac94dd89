import type { IncomingMessage, ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Parts } from '../api/parts.ts';
import { checkAccess } from '../auth/operators/access.ts';
import { streamBackup } from '../content/backup/write.ts';
import { writeOnlySince } from '../store/access/secrets.ts';
import { commit } from '../store/core/commit.ts';
import { recordBackup } from '../store/last-backup.ts';

/** Idle timeout for the client. It is long, because a client that forwards the backup may pause for minutes. */
const STALLED_MS = 600_000;

/**
 * `GET /data`: streams an unencrypted backup of the controller to an admin. `?without=artifacts` omits uploaded
 * artifacts, and `/data/incomplete` skips the check for missing keys and blobs. Only one backup runs at a time.
 * With a final `/unconfirmed`, the backup counts only once the client has called `data.confirm`.
 */
export const backupRoute = () => {
  let busy = false;
  return {
    GET: async (
      parts: Parts,
      request: IncomingMessage,
      response: ServerResponse,
      variants: readonly string[],
    ): Promise<void> => {
      const { operators, audit, database, data, url, version } = parts;
      const operator = await parts.sessions.identify(request.headers.authorization);
      if (operator === undefined)
        throw new ControllerError('no_operator', 'backing up the controller requires an operator token');
      checkAccess(operator, 'admin', 'backing up the controller');
      if (!operator.isOwner && (await writeOnlySince(database)) !== undefined) {
        throw new ControllerError(
          'write_only',
          'secrets are write-only, and a backup contains the key to all of them',
          {
            hint: "run the backup on the controller's machine, or use the token in operator.token in its data directory",
          },
        );
      }
      const madeAgain = await parts.published().catch((): ReadonlySet<Sha256> => new Set());
      if (busy) {
        const hint = 'try again when it has finished';
        throw new ControllerError('backup_busy', 'another backup of the controller is in progress', { hint });
      }
      busy = true;
      const query = new URLSearchParams(request.url?.split('?')[1]);
      const withoutArtifacts = query.get('without') === 'artifacts';
      const content = streamBackup(data, {
        database: parts.databaseUrl,
        release: version,
        url,
        withoutArtifacts,
        allowIncomplete: variants.includes('incomplete'),
        madeAgain,
      });
      const unsubscribe = operators.onEnd(operator, () => request.socket.destroy());
      const entry = { operator: operator.name, subject: auditSubject(withoutArtifacts, variants) };
      try {
        // Before the snapshot, so that a restored controller has the entry too.
        await audit.record({ ...entry, verb: 'data.backup' });
        // An error before the first byte can still be sent as a response.
        const first = await content.next();
        response.writeHead(200, { 'content-type': 'application/x-tar' });
        response.setTimeout(STALLED_MS, () => response.destroy());
        await pipeline(Readable.from(prepend(first, content), { objectMode: false }), response);
        if (!variants.includes('unconfirmed')) await commit(database, recordBackup(Date.now()));
      } catch (error) {
        // Once the response has started, the client only sees a closed connection.
        parts.log.error({ err: error }, 'the backup failed');
        await audit.record({ ...entry, verb: 'data.backup.failed' });
        throw error;
      } finally {
        // Close the generator even if the client has disconnected.
        await content.return(undefined);
        unsubscribe();
        busy = false;
      }
    },
  };
};

const auditSubject = (withoutArtifacts: boolean, variants: readonly string[]): string =>
  `${withoutArtifacts ? 'all but artifacts' : 'all'}${variants.includes('unconfirmed') ? ', to be confirmed' : ''}`;

async function* prepend<T>(first: IteratorResult<T>, others: AsyncIterable<T>): AsyncGenerator<T> {
  if (first.done !== true) yield first.value;
  yield* others;
}
