import type { Access, ApiMethod, Grant } from '@rolecall/protocol';
import { authorizedAs, listsMethod } from '@rolecall/protocol/grant-rights';
import { usePerson } from './person.ts';

const LEVELS: readonly Access[] = ['view', 'operate', 'admin'];

/** Returns the operator's grants for a method. This only decides which controls to show: the controller checks every call. */
export function useGrantsFor(method: ApiMethod, required: Access = 'operate'): readonly Grant[] {
  const { access, grants = [{ access }] } = usePerson();
  return grants.filter(
    (grant) => LEVELS.indexOf(grant.access) >= LEVELS.indexOf(required) && listsMethod(grant, authorizedAs(method)),
  );
}

export const useMayCall = (method: ApiMethod, required?: Access): boolean => useGrantsFor(method, required).length > 0;

/** Whether the operator can do nothing but run certain runbooks. */
export const useOnlyRunbooks = (): boolean =>
  usePerson().grants?.every(({ runbooks }) => runbooks !== undefined) ?? false;
