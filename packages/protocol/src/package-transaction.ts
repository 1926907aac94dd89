import type { Change, Difference } from './change.ts';
import type { Json } from './json.ts';
import { printable } from './printable.ts';

const ACTIONS = ['remove', 'downgrade', 'upgrade', 'install'] as const;

/** A transaction's change to one package. A version is null if the package is not installed. */
export type PackageStep = {
  readonly action: (typeof ACTIONS)[number];
  /** Packages of a foreign architecture have it as a suffix, as in `libc6:i386`. */
  readonly name: string;
  readonly from: string | null;
  readonly to: string | null;
};

/** The package manager's work for one resource. */
export interface PackageTransaction {
  readonly steps: readonly PackageStep[];
  /** The reason that the transaction is not final. `steps` is then based on the current package lists. */
  readonly unknown?: string;
}

/** A transaction travels as a difference, which controllers of every release accept. */
const PROPERTY = 'packageTransaction';

/** Warnings about half-installed and unconfigured packages start with these words, by which `patch` recognizes them. */
export const NOT_INSTALLED = 'Not completely installed';
export const NOT_CONFIGURED = 'Not configured';

/** The kinds whose changes carry a transaction. */
export const isPackageKind = (kind: string): boolean => kind === 'package' || kind === 'packageUpdates';

/** The status of a package that an autoremove may delete. */
export const AUTO_INSTALLED = 'automatically installed';

/** Whether a change only marks a package as manually installed. That must not restart or drain anything. */
export const onlyMarksManual = ({ kind, differences: [first, ...others] }: Change): boolean =>
  kind === 'package' && first?.how === 'value' && first.from === AUTO_INSTALLED && others.length === 0;

/** Well-known RPMs that add a repository. */
const REPOSITORY_PACKAGE = /^((oracle-)?epel|elrepo|remi|centos|rocky|almalinux)-release/;

/** Returns true if changing this resource may change which packages and versions the host is offered. */
export const changesPackageSources = ({ kind, key }: { readonly kind: string; readonly key: string }): boolean =>
  ['aptRepository', 'dnfRepository', 'dnfModule'].includes(kind) ||
  // A bundled role's pin only excludes later major versions of a package that is already installed.
  /^\/etc\/(apt|dnf|yum\.repos\.d)\/(?!preferences\.d\/zz-rolecall-)/.test(key) ||
  (kind === 'package' && REPOSITORY_PACKAGE.test(key));

/** Identifies a step when an apply is compared with its plan. */
export const stepId = ({ action, name, to }: PackageStep): string => `${action} ${name}${to === null ? '' : ` ${to}`}`;

export function withTransaction(change: Change, { steps, unknown }: PackageTransaction): Change {
  if (steps.length === 0 && unknown === undefined) return change;
  const to = { steps: [...steps], ...(unknown === undefined ? {} : { unknown }) };
  return { ...change, differences: [...change.differences, { how: 'value', property: PROPERTY, from: null, to }] };
}

const isVersion = (value: unknown): boolean => value === null || typeof value === 'string';

function isStep(value: Json): value is PackageStep {
  const { action, name, from, to } = (value ?? {}) as Partial<PackageStep>;
  return ACTIONS.some((known) => known === action) && typeof name === 'string' && isVersion(from) && isVersion(to);
}

/** Returns the transaction that a difference holds, or undefined for any other difference. */
export function transactionIn(difference: Difference): PackageTransaction | undefined {
  if (difference.how !== 'value' || difference.property !== PROPERTY) return undefined;
  const { steps, unknown } = (difference.to ?? {}) as { readonly steps?: Json; readonly unknown?: Json };
  if (!Array.isArray(steps) || !steps.every(isStep)) return undefined;
  return { steps, ...(typeof unknown === 'string' ? { unknown } : {}) };
}

export const transactionsOf = ({ kind, differences }: Pick<Change, 'kind' | 'differences'>): PackageTransaction[] =>
  isPackageKind(kind) ? differences.flatMap((difference) => transactionIn(difference) ?? []) : [];

/** Formats a step without its action: `openssl 3.0.15-1 → 3.0.17-1`. */
export const stepText = ({ name, from, to }: Omit<PackageStep, 'action'>): string =>
  `${name} ${[from, to].filter((version) => version !== null).join(' → ')}`;

/** Joins items with commas into lines of at most `width` characters. A longer item gets a line of its own. */
export function wrapList(items: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = `${lines.at(-1)}, ${item}`;
    if (lines.length > 0 && joined.length <= width) lines[lines.length - 1] = joined;
    else lines.push(item);
  }
  return lines;
}

const LINE_WIDTH = 90;
/** Longer lists of installs and upgrades show their versions only on request. */
const MAX_WITH_VERSIONS = 8;

const byAction = (steps: readonly PackageStep[]) =>
  ACTIONS.map((action) => [action, steps.filter((step) => step.action === action)] as const).filter(
    ([, group]) => group.length > 0,
  );

/** Formats a transaction, with the most dangerous actions first. Every package is named, even without `full`. */
export function transactionLines({ steps, unknown }: PackageTransaction, full: boolean): readonly string[] {
  const lines = byAction(steps).flatMap(([action, group]) => {
    const isBrief = !full && group.length > MAX_WITH_VERSIONS && (action === 'install' || action === 'upgrade');
    const wrapped = wrapList(
      group.map((step) => (isBrief ? step.name : stepText(step))),
      LINE_WIDTH,
    );
    if (wrapped.length === 1 && !isBrief) return [`${action}: ${wrapped[0]}`];
    const heading = `${action} ${group.length} packages${isBrief ? ' (--diff shows the versions)' : ''}:`;
    return [heading, ...(full ? group.map(stepText) : wrapped).map((line) => `  ${line}`)];
  });
  return [...lines, ...(unknown === undefined ? [] : [`not known until the apply: ${unknown}`])].map(printable);
}

/** Summarizes a transaction in a few words: `remove 2, install 1`. */
export const transactionSummary = ({ steps, unknown }: PackageTransaction): string =>
  [
    ...byAction(steps).map(([action, group]) => `${action} ${group.length}`),
    ...(unknown === undefined ? [] : ['not known until the apply']),
  ].join(', ');
