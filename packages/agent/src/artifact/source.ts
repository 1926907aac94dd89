import { existsSync } from 'node:fs';
import type { RequestOptions } from 'node:https';
import type { Unpacking } from '@rolecall/resources';
import { identityOf, tlsOptions } from '../connection/client.ts';
import { type ProxySettings, readProxyFile } from '../connection/proxy/settings.ts';
import { LAYOUT, SESSION } from '../layout.ts';
import { readSettings, settingsFiles } from '../settings.ts';

/** The URL and request options for downloading an artifact. */
export interface Source {
  readonly url: URL;
  readonly options: RequestOptions;
  readonly proxy?: ProxySettings;
}

/**
 * Returns the artifact's own URL if it has one. Otherwise returns the controller's, authenticating with the host's
 * certificate.
 */
export function sourceOf({ from, sha256 }: Unpacking): Source {
  const files = settingsFiles(process.env.ROLECALL_SETTINGS ?? LAYOUT.settings);
  const proxy = readProxyFile(existsSync(SESSION.proxy) ? SESSION.proxy : files.proxy);
  if (from !== undefined) return { url: new URL(from.url), options: { headers: { ...from.headers } }, proxy };
  const { controller, serverName } = readSettings(process.env.ROLECALL_SETTINGS);
  return {
    // The agent updates its settings after a takeover, so that a retry goes to the new leader.
    get url() {
      return new URL(`/blobs/${sha256}`, readSettings(process.env.ROLECALL_SETTINGS).controller);
    },
    options: tlsOptions({ url: controller, serverName }, identityOf(files)),
    proxy,
  };
}
