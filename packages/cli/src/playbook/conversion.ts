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

export const siteFindingLines = (findings: readonly Finding[]): string =>
  [
    ...new Set(findings.map(({ role, at, what }) => `  ${printable(`${role} ${at}`.trim())}: ${printable(what)}\n`)),
  ].join('');

/** The last clause of a message, if it explains how to edit an imported site. */
const SITE_ADVICE =
  /[:.] (?:add|compute|copy|for a|set|use|write) [^:]*(?:\b(?:filters|project|site)\.ts|\bproject\/|\bt\.onHost|TypeScript|`(?:backends|delegations)`|\bthe site\b).*$/i;

/** Lists the reasons to refuse a playbook, without advice and locations that concern the generated code. */
export const findingLines = (findings: readonly Finding[]): string =>
  siteFindingLines(
    findings.map(({ role, at, what }) => ({
      role,
      at: /\.ts(:\d+)?$/.test(at) ? '' : at,
      what: what.replace(SITE_ADVICE, ''),
    })),
  );
