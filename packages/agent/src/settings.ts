import { join } from 'node:path';
import { readSavedText } from '@rolecall/protocol/saved-text';
import { AgentError, messageOf } from './error.ts';
import { LAYOUT } from './layout.ts';
import type { Enrolment } from './state/snapshot.ts';

/** Settings saved at enrollment: the controller's address and the agent's directories. */
export interface Settings {
  /** `https://HOST:PORT` */
  readonly controller: string;
  /** The value of `controller` at enrollment, once the agent has saved the addresses that it learned. */
  readonly enrolledAddress?: string;
  /** The addresses that the controller last advertised. */
  readonly advertised?: readonly string[];
  /** Whether those addresses include standby controllers. */
  readonly isCluster?: boolean | undefined;
  /** The name in the controller's certificate, if it differs from the host in `controller`. */
  readonly serverName?: string;
  /** This host's name on the controller. */
  readonly host: string;
  /** The ID assigned by the most recent enrollment. */
  readonly hostId?: string;
  /** The previous enrollment, if the host was re-enrolled. */
  readonly formerly?: Enrolment;
  /** Holds the journal, spools and catalogs. Defaults to `LAYOUT.state`. */
  readonly stateFolder: string;
  /** In-memory directory for command requests. Defaults to `/run/rolecall`. */
  readonly runFolder: string;
  /** Holds the key, the certificate and the trusted CA. */
  readonly settingsFolder: string;
}

/** Returns the paths of the files in the settings directory. */
export const settingsFiles = (dir: string) => ({
  settings: join(dir, 'agent.json'),
  /** P-256, PKCS #8 PEM, mode 0600. */
  key: join(dir, 'agent.key'),
  certificate: join(dir, 'agent.crt'),
  /** Renewed credentials. They replace the current ones once the controller has seen them. */
  renewedKey: join(dir, 'agent.key.renewed'),
  renewedCertificate: join(dir, 'agent.crt.renewed'),
  /** The site's CA certificates, PEM. */
  ca: join(dir, 'ca.crt'),
  /** Decrypts sealed secrets. X25519, PKCS #8 PEM, mode 0600. */
  sealingKey: join(dir, 'sealing.key'),
  /** `https_proxy`, `http_proxy` and `no_proxy`, if the host needs a proxy. Mode 0600. */
  proxy: join(dir, 'proxy.env'),
});

/** Reads the settings of an enrolled host. */
export function readSettings(dir: string = LAYOUT.settings): Settings {
  const path = settingsFiles(dir).settings;
  try {
    const parsed: unknown = JSON.parse(readSavedText(path));
    if (typeof parsed !== 'object' || parsed === null) throw new Error('expected a JSON object');
    const text = (name: string): string | undefined => {
      const value: unknown = Reflect.get(parsed, name);
      return typeof value === 'string' && value !== '' ? value : undefined;
    };
    const [controller, host, serverName] = [text('controller'), text('host'), text('serverName')];
    if (controller === undefined || host === undefined) throw new Error('"controller" and "host" are required');
    const named = serverName === undefined ? {} : { serverName };
    const stateFolder = text('stateFolder') ?? LAYOUT.state;
    const runFolder = text('runFolder') ?? '/run/rolecall';
    const hostId = text('hostId');
    const enrolledAddress = text('enrolledAddress');
    const advertised: unknown = Reflect.get(parsed, 'advertised');
    const formerly = parseEnrolment(Reflect.get(parsed, 'formerly'));
    return {
      ...{ controller, host, stateFolder, runFolder, settingsFolder: dir, ...named },
      ...(enrolledAddress === undefined ? {} : { enrolledAddress }),
      ...(Array.isArray(advertised) ? { advertised: advertised.map(String) } : {}),
      ...(Reflect.get(parsed, 'isCluster') === true ? { isCluster: true } : {}),
      ...(hostId === undefined ? {} : { hostId }),
      ...(formerly === undefined ? {} : { formerly }),
    };
  } catch (cause) {
    throw new AgentError('not_enrolled', `cannot read settings from ${path}: ${messageOf(cause)}`, {
      hint: 'enroll this host with the command that `controller enroll` prints',
      cause,
    });
  }
}

function parseEnrolment(parsed: unknown): Enrolment | undefined {
  if (typeof parsed !== 'object' || parsed === null) return undefined;
  const { authority, hostId }: Partial<Record<keyof Enrolment, unknown>> = parsed;
  return typeof authority === 'string' && typeof hostId === 'string' ? { authority, hostId } : undefined;
}
