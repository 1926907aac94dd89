import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import {
  allIdentities,
  forgetIdentity,
  type Identity,
  markIdentityForRestore,
} from '../../store/applied/identities.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';

/** API handlers for members' identity files. */
export const identityHandlers = ({ database, secrets }: Services): Handlers<'identity.list' | 'identity.settle'> => ({
  'identity.list': async () =>
    (await allIdentities(database)).map(({ site, instance, path, sha256, at, restore }) => {
      return { site, instance, path, sha256, at, restore };
    }),
  'identity.settle': async (input, { operator }) => {
    const found = await findIdentityFiles(database, input);
    const { site, instance } = found[0];
    const missing = found.find(({ secret }) => secrets.look(secret, () => true) === undefined);
    if (input.as === 'restore' && missing !== undefined)
      throw new ControllerError('no_backup', `the backup of ${missing.path} for ${instance} has been deleted`);
    const paths = found.map(({ path }) => path);
    const subject = `${site} ${instance}: ${paths.join(', ')}`;
    const change = input.as === 'restore' ? markIdentityForRestore : forgetIdentity;
    await commit(
      database,
      recordAuditEntry({ operator, verb: `identity.${input.as}`, subject }),
      ...found.map((identity) => change(identity)),
    );
    return { site, paths };
  },
});

async function findIdentityFiles(
  database: Database,
  { instance, path, site }: Input<'identity.settle'>,
): Promise<readonly [Identity, ...Identity[]]> {
  const found = (await allIdentities(database)).filter(
    (identity) =>
      identity.instance === instance &&
      (path === null || identity.path === path) &&
      (site === null || identity.site === site),
  );
  const [first, ...others] = found;
  const hint = 'list stored identities with: controller identity';
  if (first === undefined) throw new ControllerError('no_identity', `no identity is stored for ${instance}`, { hint });
  const sites = [...new Set(found.map((identity) => identity.site))];
  if (sites.length === 1) return [first, ...others];
  throw new ControllerError('ambiguous', `${instance} exists in more than one site: ${sites.join(', ')}`, {
    hint: 'choose one with --site-name',
  });
}
