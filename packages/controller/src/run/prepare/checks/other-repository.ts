import { diagnostic } from '@rolecall/protocol/diagnostic';
import { currentVersionOf } from '../../../plan/history/current-version.ts';
import { warned } from '../../../plan/notes.ts';
import { appliesSite, type Check } from './check.ts';

/** Bitbucket Server and Azure DevOps add these to the path for only one of SSH and HTTPS. */
const PROTOCOL_SEGMENTS = /^(scm|v3)\/|(?<=\/)_git\//g;

/** Only the path counts, because one server can have several names and protocols. */
const pathOf = (url: string): string =>
  url
    .replace(/^([\w+]+:\/\/[^/]*|[^/]*:)\/*|(\.git)?\/*$/g, '')
    .replace(PROTOCOL_SEGMENTS, '')
    .toLowerCase();

/** Warns if two projects may share a site by accident. A playbook's site is merely named after its directory. */
export const otherRepository: Check = {
  async report(plan) {
    const { site, git, bundle } = plan.created;
    if (!appliesSite(plan) || !git?.repository) return [];
    const current = await currentVersionOf(plan.planning.services.database, site);
    if (!current?.git?.repository || current.bundle === bundle) return [];
    if (pathOf(current.git.repository) === pathOf(git.repository)) return [];
    const message = `run ${current.run} applied the site ${site} from another repository`;
    return [warned(site, diagnostic('other_repository', message))];
  },
};
