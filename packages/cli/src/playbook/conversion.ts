import type { Finding } from '@rolecall/ansible/convert';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { OS_FAMILIES, type OsFamily } from '@rolecall/protocol/os-family';
import { printable } from '../views/printable.ts';

function familyNamed(name: string): OsFamily {
  const family = OS_FAMILIES.find((known) => known === name);
  if (family !== undefined) return family;
  throw new ControllerError('usage', `unknown family "${name}". Use debian, rhel or debian,rhel.`);
}

/** Parses the value of `--families`. */
export const familiesIn = (names = 'debian'): readonly OsFamily[] => names.split(',').map(familyNamed);

/** Returns the module that lets a converted site import this installation's packages. */
export const siteHooks = (): string => import.meta.resolve('@rolecall/compiler/test-hooks');

export const findingLines = (findings: readonly Finding[]): string =>
  [...new Set(findings.map(({ role, at, what }) => `  ${printable(`${role} ${at}: ${what}`)}\n`))].join('');
