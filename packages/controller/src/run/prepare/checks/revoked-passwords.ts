import { Catalog, type Sha256 } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { flatMapAsync } from '../../../async-arrays.ts';
import { warned } from '../../../plan/notes.ts';
import { appliedUses, type Check, type CheckedPlan } from './check.ts';

async function secretsOf({ planning }: CheckedPlan, catalog: Sha256): Promise<Catalog['secrets']> {
  const bytes = await planning.services.blobs.get(catalog);
  return bytes === undefined ? [] : Catalog.parse(JSON.parse(Buffer.from(bytes).toString('utf8'))).secrets;
}

/** Warns if a server with passwords loses a secret's value. Plans hide the values, so that looks like any other change. */
export const revokedPasswords: Check = {
  report: (plan) =>
    flatMapAsync(plan.created.cause === 'rotation' ? [] : appliedUses(plan), async ({ use, role }) => {
      if (!role.rotation?.secrets.length) return [];
      const node = plan.nodes.find((it) => it.use === use && it.applied && it.becomes && it.applied !== it.becomes);
      if (!node?.applied || !node.becomes || node.planned?.outcome !== 'changed') return [];
      const [before, after] = await Promise.all([secretsOf(plan, node.applied), secretsOf(plan, node.becomes)]);
      const lost = before.filter(
        ({ name, version }) => !after.some((it) => it.name === name && it.version === version),
      );
      if (lost.length === 0) return [];
      const message = `it stops using the current value of ${lost.map(({ name }) => name).join(', ')}`;
      return [warned(use, diagnostic('password_revoked', message))];
    }),
};
