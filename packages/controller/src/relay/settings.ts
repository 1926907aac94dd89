import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import { ControllerUrls, JoinResponse, Pem } from '../agents/relays/messages.ts';
import { writeDurably } from '../store/disk/write-file.ts';

/** The persistent state of a relay, apart from its cache. */
const RelaySettings = JoinResponse.extend({
  key: Pem,
  ca: Pem,
  controllers: ControllerUrls.min(1),
  /** Identifies the token that it joined with, so that the same command can restart it. */
  tokenHash: z.string(),
});
export type RelaySettings = z.infer<typeof RelaySettings>;

const fileIn = (directory: string): string => join(directory, 'relay.json');

/** Returns undefined if the relay has not joined yet. */
export function readSettings(directory: string): RelaySettings | undefined {
  const file = fileIn(directory);
  if (!existsSync(file)) return undefined;
  try {
    return RelaySettings.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    const hint =
      'Check its permissions. If it is damaged, delete it, and repeat `controller relays add` with --replace';
    throw new ControllerError('unreadable', `cannot read the relay's settings in ${file}.`, { hint, cause });
  }
}

export const writeSettings = (directory: string, settings: RelaySettings): void =>
  writeDurably(fileIn(directory), `${JSON.stringify(settings, null, 2)}\n`, 0o600);

/** The relay uses one certificate towards both its hosts and the controller. */
export const tlsOptionsOf = ({ key, certificate, ca }: RelaySettings) =>
  ({ key, cert: certificate, ca, minVersion: 'TLSv1.3' }) as const;
