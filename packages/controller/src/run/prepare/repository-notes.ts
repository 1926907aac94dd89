import type { Input, RunEventOf } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { desiredOf, findVersion } from '../../store/versions/site-versions.ts';

/** Bitbucket Server and Azure DevOps add these to the path for only one of SSH and HTTPS. */
const PROTOCOL_SEGMENTS = /^(scm|v3)\/|(?<=\/)_git\//g;

/** Only the path counts, because one server can have several names and protocols. */
const pathOf = (url: string): string =>
  url
    .replace(/^([\w+]+:\/\/[^/]*|[^/]*:)\/*|(\.git)?\/*$/g, '')
    .replace(PROTOCOL_SEGMENTS, '')
    .toLowerCase();

/** Warns if two projects may share a site by accident. A playbook's site is merely named after its directory. */
export async function otherRepositoryNotes(
  database: Database,
  { intent, git, bundle }: Input<'runs.start'>,
  site: string,
): Promise<readonly RunEventOf<'noted'>[]> {
  if (intent.is !== 'converge' || !git?.repository) return [];
  const current = await findVersion(database, site, (await desiredOf(database, site)).version);
  const applied = current && (await createdOf(database, current.run));
  if (
    !applied?.git?.repository ||
    applied.bundle === bundle ||
    pathOf(applied.git.repository) === pathOf(git.repository)
  )
    return [];
  const note = `warning: run ${applied.run} applied the site ${site} from another repository. If these are different projects, rename this site (for a playbook, its project's directory)`;
  return [{ event: 'noted', about: site, note }];
}
