import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { type PackageStep, stepText, wrapList } from '@rolecall/protocol/package-transaction';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { readEach } from '../host/read-each.ts';
import { rejectDisplaced } from '../package/displaced.ts';
import { commitWithRefresh } from '../package/execute.ts';
import { unfinishedWarnings } from '../package/repair.ts';
import { refusalError, TransactionRules } from '../package/rules.ts';
import { packageManagerOf } from '../package-manager/index.ts';
import { type HeldBack, UPGRADE_FAILED, UpdateResolver } from './resolve.ts';
import type { PackageUpdatesParams } from './resource.ts';

export interface PackageUpdatesState {
  /** One line per package: `openssl 3.0.15-1 → 3.0.17-1`. */
  readonly outdated: string;
  /** These are only used for warnings. */
  readonly heldBack?: readonly HeldBack[];
  readonly hasLists?: boolean;
  readonly isRpm?: true | undefined;
  readonly unfinished?: readonly DiagnosticText[];
}

const lineOf = (step: PackageStep): string =>
  `${stepText(step)}${step.from === null ? ' (new)' : step.to === null ? ' (removed)' : ''}\n`;

async function read(host: Host, params: PackageUpdatesParams): Promise<Observed<PackageUpdatesState>> {
  const manager = packageManagerOf(host);
  const rules = new TransactionRules(await manager.inventory(), host.packageScope);
  const resolver = new UpdateResolver(manager, rules, params);
  const transaction = await resolver.transaction();
  const [heldBack, hasLists] = [await resolver.heldBack(transaction), await manager.hasLists()];
  const unfinished = unfinishedWarnings(rules.inventory, new Set(transaction.steps.map(({ name }) => name)));
  return {
    is: 'present',
    state: {
      outdated: transaction.steps.map(lineOf).join(''),
      heldBack,
      hasLists,
      unfinished,
      isRpm: rules.inventory.isRpm,
    },
  };
}

async function write(host: Host, params: PackageUpdatesParams): Promise<void> {
  const manager = packageManagerOf(host);
  const committed = await commitWithRefresh(host, UPGRADE_FAILED, async (rules) => {
    const transaction = await new UpdateResolver(manager, rules, params).transaction();
    const refusal = rules.refusalOf(transaction);
    if (refusal !== undefined) throw refusalError(UPGRADE_FAILED, refusal, 'all');
    return transaction;
  });
  host.packageScope?.record?.('packageUpdates', params.only, [...committed.steps, ...committed.displaced]);
  rejectDisplaced(UPGRADE_FAILED, committed.displaced, committed.rules);
}

/** Leaves room for the reason, because a warning has at most 500 characters. */
const MAX_LIST_LENGTH = 300;
const NO_LISTS = diagnostic(
  'package_lists_missing',
  'the package lists were never fetched, so the available updates are unknown',
  'run `apt-get update` on the host',
);
const NO_METADATA = diagnostic(
  'package_lists_missing',
  'dnf has no repositories, or no metadata for one, so updates may be missing',
  'run `dnf makecache` on the host',
);

function warnings(_: PackageUpdatesParams, state: PackageUpdatesState | undefined): readonly DiagnosticText[] {
  const held = [...Map.groupBy(state?.heldBack ?? [], ({ reason }) => reason)].flatMap(([reason, updates]) => {
    const items = updates.map((update) => `${stepText(update)}${update.security ? ' (security fix)' : ''}`);
    return wrapList(items, MAX_LIST_LENGTH).map((list) =>
      diagnostic('updates_held_back', `held back (${reason}): ${list}`),
    );
  });
  return [
    ...(state?.hasLists === false ? [state.isRpm ? NO_METADATA : NO_LISTS] : []),
    ...(state?.unfinished ?? []),
    ...held,
  ];
}

/** Upgrades packages in bulk. */
export const packageUpdatesProvider: Provider<PackageUpdatesParams, PackageUpdatesState> = {
  action: 'run',
  simulates: true,
  textProperties: ['outdated'],
  want: () => ({ outdated: '' }),
  read: (host, desired) => readEach(desired, (params) => read(host, params)),
  warnings,
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  /** Upgrades are not reverted. */
  async remove() {},
  leavesNothing: true,
};
