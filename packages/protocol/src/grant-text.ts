import type { Grant } from './api/grants.ts';

/** Describes a grant, for example `operate on label.tier = web, only runs.start, applies need approval`. */
export const grantText = (grant: Grant): string =>
  [
    grant.where === undefined ? grant.access : `${grant.access} on ${grant.where}`,
    ...(grant.verbs === undefined ? [] : [`only ${grant.verbs.join(' ')}`]),
    ...rightsText(grant),
  ].join(', ');

/** Describes the parts of a grant other than its role, hosts and methods. */
export const rightsText = ({
  approval,
  secrets,
  certificates,
  approve,
  readFiles,
  runbooks,
}: Grant): readonly string[] => [
  ...(runbooks === undefined ? [] : [`only runbooks ${runbooks.join(' ')}`]),
  ...(approval === undefined ? [] : ['applies need approval']),
  ...(secrets === undefined ? [] : [`secrets ${secrets.join(' ') || 'none'}`]),
  ...(certificates === undefined ? [] : [`certificates ${certificates.join(' ') || 'none'}`]),
  ...(approve === undefined ? [] : ['approves plans']),
  ...(readFiles === undefined ? [] : ['reads files']),
];

export const grantsText = (grants: readonly Grant[]): string => grants.map(grantText).join('; ');
