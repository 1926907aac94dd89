import type { RunView } from '@rolecall/protocol/run-view';
import { printable } from './printable.ts';

/** Returns a notice if the run was limited by `--tags` or `--skip-tags`. */
export function partLines({ created }: Pick<RunView, 'created'>): readonly string[] {
  const { tags, skipTags, site } = created ?? {};
  const options = [
    ...(tags === undefined ? [] : [`--tags ${tags.join(',')}`]),
    ...(skipTags === undefined ? [] : [`--skip-tags ${skipTags.join(',')}`]),
  ];
  return options.length === 0 ? [] : [`Partial run (${options.join(' ')}): the rest of ${site} is not affected.`];
}

/** Returns a line that names the requester and the approver, if the run was approved. */
export const approvalLines = ({ created }: Pick<RunView, 'created'>): readonly string[] =>
  created?.approvedBy === undefined ? [] : [`Requested by ${created.operator}, approved by ${created.approvedBy}`];

/** Returns a line such as `Parameters: version=1.4 greeting="Good day"`, if any parameters were given. */
export function parameterLines({ created }: Pick<RunView, 'created'>): readonly string[] {
  const given = Object.entries(created?.parameters ?? {});
  const shown = given.map(([name, value]) => `${name}=${/^[^\s"']+$/.test(value) ? value : JSON.stringify(value)}`);
  return given.length === 0 ? [] : [printable(`Parameters: ${shown.join(' ')}`)];
}

/** Returns a line that names the playbooks or the module of an Ansible run. */
export const commandLines = ({ created }: Pick<RunView, 'created'>): readonly string[] =>
  created?.intent.is === 'ansible' ? [printable(created.intent.title)] : [];

/** Returns a line that names the run's commit, if it has one. */
export function commitLines({ created }: Pick<RunView, 'created'>): readonly string[] {
  if (created?.git === undefined) return [];
  const { commit, repository, author, dirty } = created.git;
  return [
    printable(
      `Commit ${commit}${repository === null ? '' : ` of ${repository}`} by ${author}${dirty ? ', with uncommitted changes' : ''}`,
    ),
  ];
}
