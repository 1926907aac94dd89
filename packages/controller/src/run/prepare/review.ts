import { hash } from 'node:crypto';
import type { Catalog, Fault, RunEventOf, Sha256, SiteDocument } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Services } from '../../contract/services.ts';
import { warned } from '../../plan/notes.ts';
import { partsOfBundle } from '../../plan/selection/enrolled-hosts.ts';
import { commit } from '../../store/core/commit.ts';
import { reviews } from '../../store/records.ts';
import { createdOf } from '../../store/runs/runs.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { stateOf } from '../state/plan-run.ts';
import type { RunState } from '../state/state.ts';

const KEEP_MS = 30 * 86_400_000;
const MAX_REVIEWS = 1_000;

type Store = Pick<Services, 'database' | 'blobs' | 'secrets'>;

/** Plans are comparable if they have the same files and the same options. */
function keyOf(created: RunEventOf<'created'>): string {
  const {
    site,
    git,
    intent,
    limit,
    tags,
    skipTags,
    parameters = {},
    restarts,
    skips,
    allowDowntime,
    rollout,
    overrideWindow,
  } = created;
  const options = {
    intent,
    limit,
    tags,
    skipTags,
    parameters,
    restarts,
    skips,
    allowDowntime,
    rollout,
    overrideWindow,
  };
  return hash('sha256', canonical({ site, tree: git?.tree, options }), 'base64url');
}

/** Source locations depend on the directory in which the site was built. */
const withoutSource = ({ source: _, ...rest }: { readonly source: unknown }): object => rest;

async function desiredState({ blobs }: Store, catalog: Sha256 | null): Promise<string | null> {
  const bytes = catalog && (await blobs.get(catalog));
  if (!bytes) return catalog;
  const { resources, ...rest } = JSON.parse(Buffer.from(bytes).toString()) as Catalog;
  return canonical({ ...rest, resources: resources.map(withoutSource) });
}

const changesOf = ({ planned }: InstanceState): string =>
  canonical([planned?.outcome ?? null, planned?.changes.map(withoutSource) ?? []]);

/** Both plans ran only approved programs, so they leave the same things unknown. The apply resolves those. */
async function firstDifference(store: Store, reviewed: RunState, now: RunState): Promise<string | undefined> {
  for (const node of now.instances.values()) {
    const before = reviewed.instances.get(node.instance);
    if (before === undefined) return `${node.instance} was added`;
    if (changesOf(before) !== changesOf(node)) return `${node.instance} needs other changes`;
    if (
      before.catalog !== node.catalog &&
      (await desiredState(store, before.catalog)) !== (await desiredState(store, node.catalog))
    )
      return `the desired state or a secret of ${node.instance} has changed`;
  }
  const missing = reviewed.instances.values().find(({ instance }) => !now.instances.has(instance));
  return missing && `${missing.instance} was removed`;
}

/** Covers the secrets that are in no catalog, because only a runbook or an unknown role uses them. */
function secretVersions({ secrets }: Store, site: SiteDocument): Record<string, number> {
  const existing = site.secrets.map(({ name }) => name).filter((name) => secrets.look(name, () => true));
  return Object.fromEntries(secrets.versions(existing).map(({ name, version }) => [name, version]));
}

const notReviewed = (message: string): Fault => ({
  code: 'not_reviewed',
  message,
  hint: 'run controller plan --for-review on this commit, review the result, and try again',
});

/** Records a plan that is submitted for review. Returns an error if a plan must equal the reviewed one and does not. */
export async function settleReview(store: Store, plan: RunState, site: SiteDocument): Promise<Fault | undefined> {
  const { created } = plan;
  if (created?.review === undefined) return undefined;
  if (created.git?.dirty !== false)
    return {
      code: 'not_reviewed',
      message: 'a review needs a git checkout without uncommitted or untracked files',
      hint: 'see git status',
    };
  const { database } = store;
  const name = keyOf(created);
  const secrets = secretVersions(store, site);
  if (created.review === 'propose') {
    const newestFirst = (await reviews.list(database)).sort((a, b) => b.at - a.at);
    const expired = newestFirst.filter(({ at }, index) => index >= MAX_REVIEWS || at < Date.now() - KEEP_MS);
    await commit(
      database,
      ...expired.map((old) => reviews.drop(old.name)),
      reviews.put({ name, plan: created.run, at: Date.now(), secrets }),
    );
    return undefined;
  }
  const review = await reviews.get(database, name);
  if (review === undefined)
    return notReviewed(
      `no plan with these options was reviewed for the files of commit ${created.git.commit.slice(0, 12)}`,
    );
  const changed = Object.keys(review.secrets).find((secret) => review.secrets[secret] !== secrets[secret]);
  const difference =
    (await firstDifference(store, await stateOf(database, review.plan), plan)) ??
    (changed && `the secret ${changed} has changed`);
  return difference === undefined
    ? undefined
    : notReviewed(`the plan differs from the reviewed plan ${review.plan}: ${difference}`);
}

/** Runbooks and unknown roles have no desired state to compare, so only identical code shows that they are unchanged. */
async function uncomparedNotes(
  store: Store,
  { created, instances }: RunState,
  { uses, roles }: SiteDocument,
  reviewed: Sha256,
): Promise<readonly RunEventOf<'noted'>[]> {
  const runbooks = new Set(roles.filter(({ recipes }) => recipes?.includes('runbook')).map(({ name }) => name));
  const uncompared = uses.filter(({ use, role }) =>
    instances.ofUse(use).some(({ job, catalog }) => runbooks.has(role) || (job === null && catalog === null)),
  );
  if (!created || uncompared.length === 0) return [];
  if ((await partsOfBundle(store, reviewed)).code === (await partsOfBundle(store, created.bundle)).code) return [];
  const text = diagnostic(
    'check_skipped',
    'this may differ from the reviewed code, because the site was built from other files or in another directory',
    'check its dependencies, and the files that git ignores',
  );
  return uncompared.map(({ use }) => warned(use, text));
}

/** Names the plan that this one has matched, because a later submission replaces the plan that people read. */
export async function reviewNotes(
  store: Store,
  plan: RunState,
  site: SiteDocument,
): Promise<readonly RunEventOf<'noted'>[]> {
  const [{ database }, { created }] = [store, plan];
  const review = created?.review === 'require' ? await reviews.get(database, keyOf(created)) : undefined;
  const reviewed = review && (await createdOf(database, review.plan));
  if (reviewed === undefined) return [];
  return [
    {
      event: 'noted',
      about: reviewed.site,
      note: `matches plan ${reviewed.run}, which ${reviewed.operator} submitted for review`,
    },
    ...(await uncomparedNotes(store, plan, site, reviewed.bundle)),
  ];
}
