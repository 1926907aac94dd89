import {
  type Answers,
  type DiagnosticText,
  diagnostic,
  type Host,
  type RawAnswers,
  RoleError,
  refuseUnknownHosts,
  valuesByHost,
} from '@rolecall/roles';
import type { Params } from './params.ts';
import { USUAL_UID } from './places.ts';
import { outdatedPorts, type Ports } from './running.ts';
import { type Existing, refuseMovedPorts } from './take-over.ts';

/** The UID of a host's existing account, and the container engine and ports of its relay. */
export interface Observed {
  readonly uid: number;
  readonly engine: Params['engine'];
  readonly ports: Ports;
  readonly existing: Existing;
}

export interface Decision {
  /** UIDs by host, for hosts that do not use the default. */
  readonly uids: Readonly<Record<string, number>>;
  /** The hosts whose relay from ansible-restund is being taken over. */
  readonly takenOver: readonly string[];
  readonly outdated: Ports;
  readonly warnings: readonly DiagnosticText[];
}

export const readUid = ({ exitCode, stdout }: RawAnswers['command']): number | undefined =>
  exitCode === 0 && /^\d+\s*$/.test(stdout) ? Number(stdout) : undefined;

/** Returns the container engine that a unit file uses. */
export const readEngine = ({ content }: RawAnswers['file']): Observed['engine'] | undefined =>
  /^ExecStart=\/usr\/bin\/(podman|docker) /m.exec(content)?.[1] as Observed['engine'] | undefined;

/** Refuses to switch engines, because the old container would keep running and hold the ports. */
function refuseEngineChange(engines: Answers<Observed['engine']>, { engine }: Params): void {
  const [host, other] = valuesByHost(engines).find(([, running]) => running !== engine) ?? [];
  if (host === undefined) return;
  throw new RoleError(
    'bad_site',
    `restund runs under ${other} on ${host}, but the site specifies ${engine}: set \`engine: '${other}'\`, or wait for its calls to end ` +
      `and then run systemctl disable --now restund, ${other} rm -f restund, and rm /etc/systemd/system/restund.service on that host`,
  );
}

const PARAMETER_FOR_SETTING = {
  'listening-port': 'port',
  'tls-listening-port': 'tls.port',
  'min-port': 'relay.first',
  'max-port': 'relay.last',
};

const portWarnings = ({ settings }: Params): readonly DiagnosticText[] =>
  Object.entries(PARAMETER_FOR_SETTING)
    .filter(([name]) => name in settings)
    .map(([name, parameter]) =>
      diagnostic(
        'setting_overrides_parameter',
        `the firewall and drains do not follow settings.${name}, so calls may fail`,
        `use \`${parameter}\` instead`,
      ),
    );

const overrideWarnings = ({ server, settings }: Params): readonly DiagnosticText[] =>
  Object.entries(server === 'restund' ? { realm: 'realm', zrest_secret: 'secret' } : {})
    .filter(([name]) => name in settings)
    .map(([name, parameter]) =>
      diagnostic(
        'setting_overrides_parameter',
        `settings.${name} overrides \`${parameter}\`, which may lock clients out`,
      ),
    );

export function decide({
  params,
  peers,
  answers,
}: {
  readonly params: Params;
  readonly peers: readonly Host[];
  readonly answers: { readonly [K in keyof Observed]: Answers<Observed[K]> };
}): Decision {
  refuseUnknownHosts(params.addresses, peers, 'addresses');
  refuseEngineChange(answers.engine, params);
  for (const host of peers) {
    const existing = answers.existing[host.name];
    if (existing?.is === 'value') refuseMovedPorts(host, existing.value, params);
    if (existing?.is === 'unknown' && params.engine === 'docker' && answers.engine[host.name]?.is === 'value')
      throw new RoleError('bad_site', `could not inspect the relay on ${host.name}: ${existing.reason}`);
  }
  return {
    takenOver: valuesByHost(answers.existing).map(([host]) => host),
    uids: Object.fromEntries(valuesByHost(answers.uid).filter(([, uid]) => uid !== USUAL_UID)),
    outdated: outdatedPorts(answers.ports, params),
    warnings: [...portWarnings(params), ...overrideWarnings(params)],
  };
}
