import { VULNERABILITY_STATES } from '@rolecall/protocol/api/vulnerabilities';
import { cveIn, packageIn, schemaOf } from './paths.ts';

/** How the values of a fact are written and compared in a query. */
export type FactType =
  | 'size'
  | 'duration'
  | 'speed'
  | 'number'
  | 'boolean'
  | 'version'
  | 'release'
  | 'time'
  | 'address'
  | 'unit'
  | 'keyword'
  | 'text'
  /** A fact that only holds other facts, such as `mem`. */
  | 'group'
  /** Labels and local facts, which have no declared type. */
  | 'any';

/** Refines the schemas, which only distinguish numbers, booleans and strings. */
const TYPES: readonly (readonly [FactType, RegExp])[] = [
  ['size', /^(mem\.(total|swap)|usage\.(memAvailable|mounts\.free))$|\.size$/],
  ['duration', /Ms$/],
  ['speed', /^net\.interfaces\.speed$/],
  ['version', /^updates\.packages\.(installed|candidate)$/],
  ['release', /^(os\.version|kernel\.release|reboot\.kernel|agent\.version)$/],
  ['time', /^(certificates\.expires|updates\.lists)$/],
  ['address', /^(address|ports\.address|net\.(address|gateway|nameservers|interfaces\.addresses))$/],
  ['unit', /^(services\.(running|failed)|ports\.unit)$/],
  ['keyword', /^(os\.(id|codename|architecture)|virtualisation\.kind|cpu\.flags|mounts\.type|net\.interfaces\.mac)$/],
];

/** Returns the values that a fact can have, or undefined if they are not limited. */
export const choicesOf = (path: string): readonly string[] | undefined =>
  path === 'users.password' ? ['set', 'locked', 'none'] : cveIn(path) ? VULNERABILITY_STATES : schemaOf(path)?.enum;

/** Returns the type of the fact at a known path. */
export function typeOf(path: string): FactType {
  if (/^(label|local)\./.test(path)) return 'any';
  if (packageIn(path) !== undefined) return 'version';
  if (path === 'linked') return 'boolean';
  const named = TYPES.find(([, paths]) => paths.test(path))?.[0];
  if (named !== undefined) return named;
  if (choicesOf(path) !== undefined) return 'keyword';
  switch (schemaOf(path)?.type) {
    case 'object':
      return 'group';
    case 'boolean':
      return 'boolean';
    case 'integer':
    case 'number':
      return 'number';
    default:
      return 'text';
  }
}
