import { type Answers, type ClusterRecord, type Host, type RawAnswers, refuse } from '@rolecall/roles';

/** What a host has of a cluster. */
export interface Found {
  readonly is: 'nothing' | 'node' | 'control plane';
  /** It has an etcd member, but not its data. */
  readonly lostData?: true;
  /** A checksum of the certificate by which a cluster is known. */
  readonly authority?: string;
  /** What its control plane runs. */
  readonly version?: string;
  /** What holds for good in its cluster. */
  readonly fixed?: Partial<Fixed>;
}

/** What a cluster is founded with, and keeps. */
export interface Fixed {
  /** Where the API answers, as `HOST:PORT`. */
  readonly endpoint: string;
  readonly pods: string;
  readonly services: string;
}

/** Reads what found.sh printed. */
export function readFound({ stdout }: RawAnswers['command']): Found {
  const has = (word: string) => new RegExp(`^${word}$`, 'm').test(stdout);
  const authority = /^authority (\w+)$/m.exec(stdout)?.[1];
  const is = has('control-plane') ? 'control plane' : has('node') ? 'node' : 'nothing';
  const version = /^version (\S+)$/m.exec(stdout)?.[1];
  const fixed = Object.fromEntries(
    [...stdout.matchAll(/^(endpoint|pods|services) (\S+)$/gm)].map(([, key, value]) => [key, value]),
  );
  return {
    is,
    ...(has('no-data') ? { lostData: true } : {}),
    ...(authority === undefined ? {} : { authority }),
    ...(version === undefined ? {} : { version }),
    ...(Object.keys(fixed).length === 0 ? {} : { fixed }),
  };
}

export interface Decision {
  /** Who founds the cluster, or has it already; the others join it. */
  readonly founder: string;
  /** Nobody has a control plane yet. */
  readonly founds: boolean;
  /** The host whose name tells this cluster from others, also after it has left: the first that the site ever named. */
  readonly knownBy: string;
  /** Hosts that are not in any cluster, such as after `kubeadm reset`. Missing in decisions that older releases stored. */
  readonly emptied?: readonly string[];
  /** Control planes whose etcd data is gone. */
  readonly lostData?: readonly string[];
}

const numbersOf = (version: string): readonly number[] => version.split('.').map(Number);

/** kubeadm goes up one minor version at a time, and never down. */
function refuseJump(version: string, from: string): void {
  const [[, minor = 0, patch = 0], [, was = 0, before = 0]] = [numbersOf(version), numbersOf(from)];
  if (minor < was || (minor === was && patch < before)) {
    refuse(
      `the control plane runs ${from}, and Kubernetes does not go back to ${version}: name ${from} or a newer release`,
    );
  }
  if (minor > was + 1) {
    refuse(`from ${from} to ${version} is more than one minor version: apply a release of 1.${was + 1} first`);
  }
}

/** A cluster that somebody else founded goes on as it is. */
function refuseOther(name: string, found: Partial<Fixed>, wanted: Fixed): void {
  for (const [key, value] of Object.entries(found)) {
    const asked = wanted[key as keyof Fixed];
    if (value !== asked) {
      refuse(
        `the cluster on ${name} was founded with ${key} ${value}, and keeps that: say ${key}: '${value}' in the site, not ${asked}`,
      );
    }
  }
}

function hostStates(known: readonly (Found & { readonly name: string })[]): Pick<Decision, 'emptied' | 'lostData'> {
  return {
    emptied: known.filter(({ is }) => is === 'nothing').map(({ name }) => name),
    lostData: known.filter(({ lostData }) => lostData).map(({ name }) => name),
  };
}

/** Live hosts say where the cluster is. Only where all say that there is none, one is founded. @throws RoleError `bad_params` */
export function decide(
  peers: readonly Host[],
  record: ClusterRecord | null,
  found: Answers<Found>,
  wanted: Fixed & { readonly version: string },
): Decision {
  const knownBy = record?.founder ?? peers[0]?.name ?? '';
  const known = peers.flatMap(({ name }) => {
    const answer = found[name];
    return answer?.is === 'value' ? [{ name, ...answer.value }] : [];
  });
  const there = known.filter(({ is }) => is === 'control plane');
  const [first, ...others] = there;
  const other = others.find(({ authority }) => authority !== first?.authority);
  if (other !== undefined) {
    refuse(
      `${first?.name} and ${other.name} are control planes of different clusters: leave one of them out, or empty it with kubeadm reset`,
    );
  }
  for (const each of there) if (each.version !== undefined) refuseJump(wanted.version, each.version);
  if (first !== undefined) {
    if (record?.formed !== true) refuseOther(first.name, first.fixed ?? {}, wanted);
    const founder = there.find(({ name }) => name === record?.founder) ?? first;
    return { founder: founder.name, founds: false, knownBy, ...hostStates(known) };
  }
  const silent = peers.find(({ name }) => found[name]?.is !== 'value');
  if (silent !== undefined && record?.formed !== true) {
    refuse(
      `${silent.name} does not say whether it has a control plane, and without that none is founded: bring it back, or take it out of the site`,
    );
  }
  if (record?.formed === true && silent === undefined) {
    refuse(
      'the control plane is gone from all its hosts: bring /etc/kubernetes and /var/lib/etcd back, restore a backup with controller restore, or give this use another name to found a new cluster',
    );
  }
  const listed = peers.find(({ name }) => name === knownBy) ?? peers[0];
  return { founder: listed?.name ?? '', founds: silent === undefined, knownBy, ...hostStates(known) };
}
