import { placeOf } from '../place.ts';
import { type DataSet, startGuardProgram, validateDataSet } from './data-set.ts';
import { type GuardResources, guardResources } from './guard-resources.ts';

/** @deprecated Use `DataSet`. */
export interface StartGuardInput extends Pick<DataSet, 'name' | 'unit' | 'isMember' | 'rejoin' | 'reset'> {
  readonly dataDirectories: DataSet['paths'];
  readonly hasData: readonly string[];
  readonly advice: string;
}

/** @deprecated Declare `data` in the role. */
export interface StartGuard extends GuardResources {
  readonly program: string;
}

/** @deprecated Declare `data` in the role. */
export function startGuard(input: StartGuardInput): StartGuard {
  const { name, unit, dataDirectories: paths, hasData, advice, isMember, rejoin, reset = false } = input;
  const set = { name, unit, paths, hasData, advice, reset, ...(isMember && { isMember }), ...(rejoin && { rejoin }) };
  const source = placeOf(startGuard);
  validateDataSet(set, source);
  return { ...guardResources(set, source), program: startGuardProgram(name) };
}
