import type { Grant } from './api/grants.ts';
import type { Access } from './api/route.ts';

/** The settings of a token, as the command line and the web page offer them. */
export interface TokenSettings {
  readonly access: Access;
  readonly where?: string | undefined;
  readonly verbs?: readonly string[] | undefined;
  readonly runbooks?: readonly string[] | undefined;
  readonly approval?: boolean | undefined;
  readonly secrets?: readonly string[] | undefined;
  readonly certificates?: readonly string[] | undefined;
  readonly approve?: boolean | undefined;
  readonly readFiles?: boolean | undefined;
  /** Further hosts that it may only view. */
  readonly viewOn?: string | undefined;
}

/** Splits a list that is separated by commas or spaces. */
export const splitList = (text: string): string[] => text.split(/[\s,]+/).filter((item) => item !== '');

/** Turns settings into grants. A token that is limited to some methods may also view their results. */
export function tokenGrants(settings: TokenSettings): Grant[] {
  const { access, where, verbs, approval, secrets, certificates, approve, readFiles, viewOn } = settings;
  const shared = {
    ...(where === undefined ? {} : { where }),
    ...(secrets && { secrets: [...secrets] }),
    ...(readFiles && { readFiles }),
  };
  const main: Grant = {
    access,
    ...shared,
    ...(verbs && { verbs: [...verbs] }),
    ...(approval && { approval }),
    ...(certificates && { certificates: [...certificates] }),
    ...(approve && { approve }),
    ...(settings.runbooks && { runbooks: [...settings.runbooks] }),
  };
  const viewing: Grant[] = verbs === undefined || access === 'view' ? [] : [{ access: 'view', ...shared }];
  return [main, ...viewing, ...(viewOn === undefined ? [] : [{ access: 'view' as const, where: viewOn }])];
}

/** The inverse of `tokenGrants`. Returns undefined for grants that it cannot have made. */
export function tokenSettings(grants: readonly Grant[]): TokenSettings | undefined {
  const [main] = grants;
  if (main === undefined) return undefined;
  const candidates: readonly TokenSettings[] = [main, { ...main, viewOn: grants.at(-1)?.where }];
  return candidates.find((settings) => normalized(tokenGrants(settings)) === normalized(grants));
}

const normalized = (grants: readonly Grant[]): string =>
  JSON.stringify(grants.map((grant) => Object.entries(grant).toSorted(([a], [b]) => (a < b ? -1 : 1))));
