/** What `there.sh` found: settings of people that a default would shorten, lower or replace. */
export interface There {
  /** `ours`: the role's file is there. `kept`: people said what is kept, or more is there than the default would leave. */
  readonly journal: 'ours' | 'kept' | 'free';
  readonly swap: boolean;
  /** Items that are limited for everybody. */
  readonly limits: readonly string[];
  /** What sessions may raise the number of their open files to. */
  readonly mostFiles: number;
  /** Kernel values that some file sets. */
  readonly sysctl: readonly string[];
  /** Kernel values that are in force. */
  readonly live: Readonly<Record<string, number>>;
  /** Whether somebody switched automatic upgrades off. */
  readonly upgradesOff: boolean;
  /** Whether the role's settings of sshd are there. */
  readonly sshOurs: boolean;
  /** Accounts that the role has made admins, and those that it has locked since. Omitted if there are none. */
  readonly accounts?: { readonly admins: readonly string[]; readonly locked: readonly string[] };
  /** Another program that decides what comes in. */
  readonly firewall?: string;
  /** From where packages are upgraded by themselves, by the name of apt's list. */
  readonly origins: Readonly<Record<string, readonly string[]>>;
}

/** Reads what `there.sh` printed. */
export function readThere(text: string): There {
  const words = text.split('\n').map((line) => line.split(' '));
  const of = (word: string): readonly (readonly string[])[] =>
    words.filter(([first]) => first === word).map(([, ...rest]) => rest);
  const firsts = (word: string): readonly string[] => of(word).flatMap(([first]) => first ?? []);
  const journal = firsts('journal');
  const apt = of('apt').map(([name = '', ...value]) => ({ name, value: value.join(' ') }));
  const listed = apt.filter(({ name }) => name.startsWith('Unattended-Upgrade::'));
  const [firewall] = firsts('firewall');
  const accounts = (state: string) => of('account').flatMap(([found, name]) => (found === state ? (name ?? []) : []));
  return {
    ...(of('account').length > 0 && { accounts: { admins: accounts('admin'), locked: accounts('locked') } }),
    sshOurs: firsts('ssh').includes('ours'),
    ...(firewall === undefined ? {} : { firewall }),
    journal: journal.includes('ours') ? 'ours' : journal.length > 0 ? 'kept' : 'free',
    swap: of('swap').length > 0,
    limits: firsts('limit'),
    mostFiles: Number(firsts('files')[0]) || Number.POSITIVE_INFINITY,
    sysctl: firsts('sysctl'),
    live: Object.fromEntries(of('live').flatMap(([name = '', value]) => (value ? [[name, Number(value)]] : []))),
    upgradesOff:
      !firsts('upgrades').includes('ours') &&
      apt.some(({ name, value }) => name === 'APT::Periodic::Unattended-Upgrade' && value === '0'),
    origins: Object.fromEntries(
      [...Map.groupBy(listed, ({ name }) => name.slice(0, -2))].map(([name, all]) => [
        name,
        all.map(({ value }) => value),
      ]),
    ),
  };
}
