import type { RawAnswers } from '@rolecall/roles';

/** A host's package, and the settings that its server needs to read its data. */
export interface Installation {
  /** The installed version in dpkg notation, or else apt's candidate. Null if apt has none. */
  readonly version: string | null;
  /** The version that apt would install or upgrade to, if it has one. */
  readonly candidate?: string;
  /** Set on the RHEL family. `candidate` is then `unknown` if dnf has no metadata. */
  readonly isRpm?: true;
  readonly installed: boolean;
  readonly member: boolean;
  /** The value of each `loadmodule` line: a path and its arguments. */
  readonly modules: readonly string[];
  /** The names of the module settings in its configuration, if any. */
  readonly moduleSettings?: readonly string[];
  /** Included configuration files and systemd units that load modules. */
  readonly included: readonly string[];
  /** Paths of the site's modules that do not exist on the host, if any. */
  readonly missing?: readonly string[];
  /** The commands that its configuration renames, if any. */
  readonly renamed?: readonly string[];
  /** The addresses that its configuration listens on, unless it is a member. */
  readonly bound?: readonly string[];
  /** Set if it is not a member, and its configuration has no `requirepass`. */
  readonly isOpen?: true;
  readonly databases: number;
  /** Whether the host is a member of a cluster of the other engine, or has data files of it. */
  readonly other: 'member' | 'data' | null;
}

export const DEFAULT_DATABASES = 16;

/** Parses the output of `installation.sh`. */
export function readInstallation({ exitCode, stdout }: RawAnswers['command']): Installation | undefined {
  if (exitCode !== 0) return undefined;
  const values = (name: string): readonly string[] =>
    stdout.split('\n').flatMap((line) => (line.startsWith(`${name}=`) ? [line.slice(name.length + 1)] : []));
  const [installed] = values('installed');
  const [candidate] = values('candidate');
  const moduleSettings = values('module-setting');
  const missing = values('missing');
  const renamed = values('renamed').join(' ').match(/\w+/g);
  // A leading dash marks an address as optional.
  const bound = values('bind')
    .join(' ')
    .match(/[\w:*][^\s"']*/g);
  const [other] = values('other');
  return {
    version: installed ?? candidate ?? null,
    ...(candidate !== undefined && { candidate }),
    ...(values('rpm').length > 0 && { isRpm: true }),
    installed: installed !== undefined,
    member: values('member').length > 0,
    modules: values('module'),
    ...(moduleSettings.length > 0 && { moduleSettings }),
    included: values('included'),
    ...(missing.length > 0 && { missing }),
    ...(renamed !== null && { renamed }),
    ...(bound !== null && { bound }),
    ...(values('open').length > 0 && { isOpen: true }),
    databases: Number(values('databases').at(-1)) || DEFAULT_DATABASES,
    other: other === 'member' || other === 'data' ? other : null,
  };
}
