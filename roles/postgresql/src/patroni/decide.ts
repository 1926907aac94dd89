import {
  type Answers,
  bootstrapNode,
  type ClusterContext,
  type DiagnosticText,
  diagnostic,
  refuse,
  valuesByHost,
} from '@rolecall/roles';
import { refuseConflicts, switchWarnings } from '../repository/decide.ts';
import type { Params } from './params.ts';

export interface Decision {
  readonly data: string;
  readonly port: number;
  /** The member that runs initdb, or null if the cluster has ever had data. No other member can create one. */
  readonly creator: string | null;
  readonly primary: string | null;
  /** No member has data, although the cluster has had some. */
  readonly isLost: boolean;
  readonly isHalfRestored: boolean;
  /** The hosts on which the cluster's directory is a symbolic link. */
  readonly linked?: readonly string[];
  /** The existing members, while another host has yet to copy the data. */
  readonly admitting?: readonly string[];
  readonly warnings: readonly DiagnosticText[];
  readonly planSummary?: { readonly first?: string; readonly restart?: string };
}

export const directoryOf = ({ use, params }: Pick<ClusterContext<Params>, 'use' | 'params'>): string =>
  params.directory ?? `/var/lib/postgresql/${use}`;

/** Members are drained only once the cluster has formed. */
function planSummary({ peers, record }: ClusterContext<Params>, creator: string | null, primary: string | null) {
  const what = creator === null ? 'takes over the existing cluster' : `new cluster of ${peers.length}`;
  const leader = creator ?? primary;
  return {
    first: leader === null ? what : `${what}; ${leader} is the primary`,
    ...(record?.formed === true && { restart: 'the primary hands over before it restarts' }),
  };
}

/** Decides from the lines that inspect.sh printed on each member. */
export function decide(context: ClusterContext<Params>, answers: Answers<readonly string[]>): Decision {
  const { params, peers, record } = context;
  refuseConflicts(context);
  const found = valuesByHost(answers);
  const hostsWith = (fact: string): readonly string[] =>
    found.flatMap(([host, lines]) => (lines.includes(fact) ? host : []));
  for (const [host, lines] of found) {
    const reason = lines.find((line) => line.startsWith('foreign '))?.slice('foreign '.length);
    if (reason !== undefined) refuse(`${host} cannot be a member of ${context.use}, because ${reason}`);
  }
  const silent = peers.find(({ name }) => answers[name]?.is !== 'value');
  const isEmpty = hostsWith('has-data').length === 0;
  if (record?.formed !== true && isEmpty && silent !== undefined)
    refuse(`cannot create ${context.use} until ${silent.name} has been inspected, because it may have data`);
  const creator =
    isEmpty && record?.formed !== true && hostsWith('was-member').length === 0 ? bootstrapNode(peers).name : null;
  const primary = hostsWith('primary')[0] ?? null;
  return {
    data: `${directoryOf(context)}/data`,
    port: params.port,
    creator,
    primary,
    planSummary: planSummary(context, creator, primary),
    isLost: isEmpty && silent === undefined && (record?.formed === true || hostsWith('was-member').length > 0),
    isHalfRestored: hostsWith('restoring').length > 0,
    admitting: hostsWith('has-data').length < found.length ? hostsWith('was-member') : [],
    linked: hostsWith('linked'),
    warnings: [
      ...switchWarnings(
        context,
        found.flatMap(([, lines]) => lines),
      ),
      ...hostsWith('other-volume').map((host) =>
        diagnostic(
          'volume_partly_guarded',
          `${host} has WAL or a tablespace on a separate volume. The start guard notices if that volume is missing, but not if it is reverted to a snapshot`,
        ),
      ),
    ],
  };
}
