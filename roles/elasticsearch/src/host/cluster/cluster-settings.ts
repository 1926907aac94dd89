import { ProgramError } from '@rolecall/roles/program';
import type { Client } from '../api/client.ts';
import { anything, field, flag, mapOrEmpty } from '../api/decode.ts';
import { ifRequestFails, isRequestError, orUnknown, ReplyError } from '../api/errors.ts';
import type { Session } from '../session.ts';

export type ClusterSettings = ReadonlyMap<string, unknown>;
/** Null removes a setting. */
export type Changes = Readonly<Record<string, string | number | null>>;

export const OUTLAST_ELECTION = { timeout: '1m', interval: '2s', when: isRequestError } as const;

/** Returns the persistent settings. */
export const readSettings = (client: Client): Promise<ClusterSettings> =>
  client.get(
    '/_cluster/settings?flat_settings=true&filter_path=persistent&master_timeout=3s',
    field('persistent', mapOrEmpty(anything)),
  );

export const waitForSettings = ({ client, retry }: Session): Promise<ClusterSettings> =>
  retry(() => readSettings(client), OUTLAST_ELECTION).catch(
    ifRequestFails((cause) => {
      throw new ProgramError(`${client.url} did not return the cluster's settings within a minute`, { cause });
    }),
  );

/** Changes settings through any node. A reply with `"acknowledged": false` has the status 200, too. */
export function changeSettings(
  { client, settings, retry }: Session,
  persistent: Changes,
  transient?: Changes,
): Promise<void> {
  const options = { body: { persistent, transient }, timeoutMs: 10_000 };
  return retry(async () => {
    for (const node of [client, ...settings.peers.map((url) => client.at(url))]) {
      if (await orUnknown(node.json('PUT', '/_cluster/settings', field('acknowledged', flag), options))) return;
    }
    const changes = JSON.stringify({ ...persistent, ...transient }).slice(1, -1);
    throw new ReplyError(`no node of the cluster accepted the settings ${changes} within a minute`);
  }, OUTLAST_ELECTION);
}
