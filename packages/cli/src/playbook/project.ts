import { hash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { directSiteName, roleNameOf } from '@rolecall/ansible/convert';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';

/** Leaves room for the name of a play and its parts. */
const MAX_NAME_LENGTH = 12;

function rootOf(playbook: string): string {
  const own = dirname(resolve(playbook));
  for (let root = own; root !== dirname(root); root = dirname(root))
    if (['ansible.cfg', '.git'].some((name) => existsSync(join(root, name)))) return root;
  return own;
}

/** All playbooks of a project share one site, so that they can manage the same files in turn. */
export function projectNameOf(playbook: string): string {
  const name = roleNameOf(basename(rootOf(playbook)));
  if (name.length <= MAX_NAME_LENGTH) return name;
  // infrastructure-prod and infrastructure-staging must not share a site.
  return `${roleNameOf(name.slice(0, MAX_NAME_LENGTH - 5))}-${hash('sha256', name).slice(0, 4)}`;
}

/** Returns a warning if another directory on this machine used the playbook's site first. `cache` remembers which. */
export function sharedSiteWarning(playbook: string, cache: string): DiagnosticText | undefined {
  const [root, site] = [realpathSync(rootOf(playbook)), directSiteName(projectNameOf(playbook))];
  const record = join(cache, `${site}.directory`);
  const first = existsSync(record) ? readFileSync(record, 'utf8') : root;
  if (first !== root && existsSync(first))
    return diagnostic('site_shared', `${root} shares the site ${site} with ${first}`);
  writeFileSync(record, root);
  return undefined;
}
