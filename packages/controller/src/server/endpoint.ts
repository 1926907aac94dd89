import { once } from 'node:events';
import type { Server } from 'node:http';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { openLog } from '../log.ts';
import { HostCa } from '../pki/ca/host-ca.ts';
import { defaultAddress, parseAdvertised, urlOf } from './advertise.ts';
import { followBrowserCertificate } from './browser-certificate.ts';
import type { ControllerOptions } from './controller-options.ts';
import { FrontDoor } from './front-door.ts';
import { listenLocal, listenSecure, portOf } from './listen.ts';
import { openSignIn } from './open-provider.ts';
import { keepCertificateFresh, secureContextOf } from './server-certificate.ts';

const LOOPBACK = '127.0.0.1';

/** The parts of a controller that run whether or not it leads. */
export interface Endpoint {
  readonly log: Logger;
  readonly hostCa: HostCa;
  readonly frontDoor: FrontDoor;
  readonly signIn: ReturnType<typeof openSignIn>;
  readonly url: string;
  readonly port: number;
  /** The URLs from `--advertise`. */
  readonly addresses: readonly string[];
  readonly pageUrl: string | undefined;
}

/** Listens on the port and on the local socket. */
export async function openEndpoint(options: ControllerOptions, opened: AsyncDisposableStack): Promise<Endpoint> {
  const { data } = options;
  const log = openLog(options.logLevel);
  const hostCa = await HostCa.open(join(data, 'ca'), options.lifetimes);
  const advertised = options.advertise === undefined ? [] : parseAdvertised(options.advertise);
  const advertise = advertised[0] ?? (options.standalone ? LOOPBACK : defaultAddress());
  const names = [...new Set([advertise, ...advertised, hostname(), 'localhost', LOOPBACK])];
  const frontDoor = new FrontDoor();
  const signIn = openSignIn(options.signIn, log);
  opened.defer(signIn.stop);
  const onReloadError = (err: unknown) =>
    log.error({ err }, 'could not reload the browser certificate; keeping the previous one');
  const forBrowsers =
    options.browserCertificate &&
    followBrowserCertificate(
      options.browserCertificate,
      names,
      hostCa.certificate,
      onReloadError,
      options.lifetimes?.lookMs,
    );
  opened.defer(() => forBrowsers?.stop());
  const secure = await listenSecure(
    {
      ...(await secureContextOf(hostCa, names)),
      SNICallback: (name, callback) => callback(null, forBrowsers?.now().contextFor(name)),
    },
    options.port,
    frontDoor.request,
    options.standalone ? LOOPBACK : undefined,
  );
  secure.on('upgrade', frontDoor.upgrade);
  opened.defer(() => closeServer(secure));
  const failed = (err: unknown) => log.error({ err }, "the server's certificate could not be renewed");
  opened.defer(keepCertificateFresh(secure, hostCa, names, failed, options.lifetimes?.lookMs));
  const local = await listenLocal(data, frontDoor.request);
  opened.defer(() => closeServer(local));
  const port = portOf(secure);
  const browserName = forBrowsers?.now().name;
  return {
    ...{ log, hostCa, frontDoor, signIn, port },
    url: urlOf(advertise, port),
    addresses: advertised.map((name) => urlOf(name, port)),
    pageUrl: options.pageUrl ?? (browserName && `https://${browserName}:${port}`),
  };
}

async function closeServer(server: Pick<Server, 'close' | 'closeAllConnections' | 'once'>): Promise<void> {
  const closed = once(server as Server, 'close');
  server.close();
  server.closeAllConnections();
  await closed;
}
