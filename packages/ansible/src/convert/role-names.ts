/** Names that can't be used as identifiers in the generated code. */
const RESERVED = new Set(
  `await break case catch class const continue debugger default delete do else enum export extends false finally for function
  if implements import in instanceof interface let new null package private protected public return static super switch this
  throw true try typeof var void while with yield arguments eval undefined
  ansiblePlay ansibleRole fileNames fileText filters omit project t text todo vars`.split(/\s+/),
);

/** Returns true if generated code can declare a variable with this name. */
export const isFreeIdentifier = (name: string): boolean => /^[A-Za-z_]\w*$/.test(name) && !RESERVED.has(name);

/** Converts a name such as `my-role.sub` to a camelCase identifier. */
export function variableOf(name: string): string {
  const words = name.split(/[^A-Za-z0-9]+/).filter((word) => word !== '');
  const joined = words.map(
    (word, i) => (i === 0 ? word.charAt(0).toLowerCase() : word.charAt(0).toUpperCase()) + word.slice(1),
  );
  const identifier = joined.join('') || 'role';
  return isFreeIdentifier(identifier) ? identifier : `role${identifier.charAt(0).toUpperCase()}${identifier.slice(1)}`;
}

/** Leaves room for a number that makes the name unique. */
const MAX_NAME_LENGTH = 50;

/** Converts an Ansible role name to a valid Rolecall role name. */
export const roleNameOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/^ansible-role-|^ansible-/, '')
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, MAX_NAME_LENGTH)
    .replace(/^-|-$/g, '')
    .replace(/^(?=\d|$)/, 'role-')
    .replace(/-$/, '');

/** Returns `name`, or `name-2` and so on if it is taken. */
export function uniqueName(name: string, isTaken: (name: string) => boolean): string {
  let candidate = name;
  for (let count = 2; isTaken(candidate); count++) candidate = `${name}-${count}`;
  return candidate;
}

/** Returns the name of the function generated for a task file. */
export const functionName = (file: string): string =>
  variableOf(`${file.replace(/^tasks\//, '').replace(/\.ya?ml$/, '')} tasks`);
