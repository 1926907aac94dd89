import { type Grant, Grants } from '@rolecall/protocol';
import { readSavedText } from '@rolecall/protocol/saved-text';
import { z } from 'zod';
import { ControllerError } from '../error.ts';
import { checkGrant } from './check-grant.ts';

const GroupsFile = z.record(z.string().min(1).max(500), Grants);

/** What groups of a provider may do, as a file of the user's says. */
export type GroupGrants = ReadonlyMap<string, readonly Grant[]>;

const EXAMPLE = '{ "web-team": [{ "access": "operate", "where": "label.tier = web" }, { "access": "view" }] }';

/** @throws ControllerError `bad_groups` with the file and the place in it */
export function readGroups(file: string): GroupGrants {
  const parsed = GroupsFile.safeParse(jsonIn(file));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const place = issue?.path.map(String).join(' › ');
    throw wrong(file, `${place ? `${place}: ` : ''}${issue?.message ?? 'it is not as expected'}`);
  }
  for (const [group, grants] of Object.entries(parsed.data))
    for (const grant of grants)
      try {
        checkGrant(grant);
      } catch (error) {
        throw wrong(file, `${group}: ${(error as Error).message}`);
      }
  return new Map(Object.entries(parsed.data));
}

/** All that these groups may do together; groups that the file does not name add nothing. */
export const grantsOfGroups = (known: GroupGrants, groups: readonly string[]): readonly Grant[] =>
  groups.flatMap((group) => known.get(group) ?? []);

function jsonIn(file: string): unknown {
  try {
    return JSON.parse(readSavedText(file));
  } catch (cause) {
    throw wrong(file, (cause as Error).message);
  }
}

const wrong = (file: string, why: string): ControllerError =>
  new ControllerError('bad_groups', `${file} does not say what groups may do: ${why}`, {
    hint: `it is JSON like ${EXAMPLE}`,
  });
