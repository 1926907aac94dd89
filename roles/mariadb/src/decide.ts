import { type Answered, type DiagnosticText, diagnostic, type Host, refuse } from '@rolecall/roles';
import { profileRules } from './apparmor.ts';
import { declaredValue, isOn } from './option-values.ts';
import type { Params } from './params.ts';
import { checkSettingChanges } from './setting-changes.ts';

/** The lines that inspect.sh printed, each split into words. */
export type Found = readonly (readonly string[])[];

export interface Decision {
  readonly data: string;
  readonly port: number;
  /** Whether the role's own file sets the data directory and the port, because the role created the server. */
  readonly isOurs: boolean;
  readonly hasOwnFile: boolean;
  readonly isTuned: boolean;
  /** Whether the host's own configuration already listens on the host's address. */
  readonly isReachable: boolean;
  readonly isBlank: boolean;
  /** The server had data, and its data directory is empty now, or has only what the package created. */
  readonly isLost: boolean;
  /** The file that an interrupted restore has left, if any. */
  readonly restoreMarker: string | null;
  /** False until a host that 0.2.0 set up is applied again. */
  readonly writesManifests: boolean;
  /** Additions to the server's AppArmor profile. Decisions that 0.2.0 recorded have none. */
  readonly profileRules?: readonly string[];
  readonly warnings: readonly DiagnosticText[];
  /** What plans say about the use. */
  readonly planSummary?: { readonly first?: string; readonly restart?: string };
}

export interface Server {
  readonly use: string;
  /** During a restore from the repository, `reader` pipes the backup into the command that follows it. */
  readonly params: Params & { readonly reader?: readonly string[] };
  readonly host: Host;
  readonly decided: Decision;
}

export const DEFAULT_DATA = '/var/lib/mysql';

export const hasRemoteClients = ({ databases, users }: Params): boolean =>
  [...Object.values(databases), ...Object.values(users)].some(({ clients }) =>
    clients.some((client) => client !== 'localhost'),
  );

/** The server also binds to an address that the host lacks, such as a floating one. */
function addressWarnings({ settings }: Params, host: Host): readonly DiagnosticText[] {
  const declared = `${declaredValue(settings, 'bind_address') ?? ''}`.split(',');
  return declared
    .filter((address) => /^(?!127\.|0\.)[\d.]+$/.test(address))
    .flatMap((address) => {
      const { net } = host.facts;
      if (net === undefined || 'unknown' in net)
        return diagnostic('check_skipped', `could not check whether ${host.name} has the bind_address ${address}`);
      const own = net.interfaces.flatMap(({ addresses }) => addresses.map((cidr) => cidr.split('/')[0]));
      return own.includes(address)
        ? []
        : diagnostic(
            'bind_address_missing',
            `${host.name} does not have the bind_address ${address}, so clients cannot connect to it`,
          );
    });
}

const KEY_FILE = 'file_key_management_filename';

/** Plans show this, because the output of a scheduled backup may only reach the journal. */
function keyWarnings({ settings }: Params, configured: readonly string[] | undefined): readonly DiagnosticText[] {
  const path = declaredValue(settings, KEY_FILE) ?? configured?.join(' ');
  return path
    ? [diagnostic('backup_lacks_key', `backups are encrypted with the keys in ${path}, and do not contain them`)]
    : [];
}

/** Finds the server's data directory and port, and refuses an unsafe take-over. */
export function decide(
  params: Params,
  host: Host,
  wasApplied: boolean,
  answer: Answered<Found> | undefined,
  hasRepository = false,
): Decision {
  if (answer?.is !== 'value')
    return refuse(`cannot inspect MariaDB on ${host.name}: ${answer?.reason ?? 'it did not respond'}`);
  const fact = (...words: readonly string[]) =>
    answer.value.find((line) => words.every((word, index) => line[index] === word))?.slice(words.length);
  const has = (word: string): boolean => fact(word) !== undefined;
  const owns = (setting: string): boolean => fact('own', setting) !== undefined;
  const where = `MariaDB on ${host.name}`;
  if (has('foreign'))
    refuse(`the database server on ${host.name} cannot be taken over, because ${fact('foreign')?.join(' ')}`);
  if (has('left-behind'))
    refuse(
      `${where} uses the empty /var/lib/mariadb, but /var/lib/mysql has databases. Set datadir = /var/lib/mysql on the host, or \`data: '/var/lib/mariadb'\` to ignore them`,
    );
  const skipsNetworking =
    declaredValue(params.settings, 'skip_networking') ?? (has('no-network') && !owns('skip_networking'));
  if (isOn(skipsNetworking) && hasRemoteClients(params))
    refuse(`${where} has skip-networking, so \`clients\` cannot reach it. Remove that option`);
  if (has('scattered') && (hasRepository || (params.backups ?? params.restoring) !== undefined))
    refuse(`${where} keeps InnoDB files outside its data directory, which \`backups\` cannot restore`);
  const [data = params.data ?? DEFAULT_DATA, port = params.port ?? 3306] = fact('server') ?? [];
  if ((params.data ?? data) !== data)
    refuse(`${where} has the data directory ${data}, not ${params.data}. Move it on the host first, or omit \`data\``);
  if ((params.port ?? Number(port)) !== Number(port))
    refuse(`${where} has the port ${port}, not ${params.port}. Change it on the host first, or omit \`port\``);
  const isNew = !has('server');
  const addresses = fact('address')?.[0]?.split(',') ?? [];
  // A hand-made server without data probably has a disk that is not mounted.
  const hadData = wasApplied || (!isNew && !owns('datadir'));
  const isReinstalled = wasApplied && has('unused');
  const keepsData = !isNew && has('has-data') && params.restoring === undefined;
  return {
    ...{ data, port: Number(port), isOurs: isNew || owns('datadir'), hasOwnFile: has('own-file') },
    isTuned: params.tune ?? (isNew || has('tuned')),
    isReachable:
      !owns('bind_address') && addresses.some((address) => ['*', '::', '0.0.0.0', host.address].includes(address)),
    isBlank: !has('has-data'),
    isLost: ((hadData && !has('has-data')) || isReinstalled) && !params.replace.includes(host.name),
    restoreMarker: fact('restoring')?.join(' ') ?? null,
    writesManifests: has('manifests'),
    planSummary: {
      first: `${isNew && !has('has-data') ? 'new server' : 'takes over the existing server'} on ${host.name}`,
    },
    profileRules: profileRules(
      params,
      data,
      answer.value.map((words) => words.join(' ')),
    ),
    warnings: [
      ...(keepsData ? checkSettingChanges(params.settings, { where, data, fact }) : []),
      ...addressWarnings(params, host),
      ...keyWarnings(params, fact('configured', KEY_FILE)),
    ],
  };
}
