import { foldNames } from '../fold-names.ts';
import type { InstanceView } from '../run-view.ts';
import { hostOf } from './use-plan.ts';

const MAX_NAMES = 4;
const MAX_NAME_LENGTH = 70;

/** An unnamed command's key may be a whole script. */
const shortened = (name: string): string =>
  name.length > MAX_NAME_LENGTH || name.includes('\n')
    ? `${name.split('\n', 1).join().slice(0, MAX_NAME_LENGTH)}…`
    : name;

/** Formats `a`, `a and b`, or `a, b, c, d and 3 more`. */
export function listed(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMES).map(shortened);
  const last = names.length > MAX_NAMES ? `${names.length - MAX_NAMES} more` : shown.pop();
  return [shown.join(', '), last].filter(Boolean).join(' and ');
}

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

export const hostsOf = (members: readonly InstanceView[]): string => foldNames(members.map(hostOf));
