import {
  type Declared,
  type HostName,
  REVISION_OF_DISCOVERY,
  REVISION_OF_GUARDS,
  REVISION_OF_MASKS,
  REVISION_OF_PATHS,
  REVISION_OF_SIDE_EFFECTS,
  REVISION_OF_SOURCES,
  REVISION_OF_TRANSACTIONS,
  REVISION_OF_UNSTATED,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';

type Params = Declared['params'];

/** Older agents require an explicit owner and group for everything that they write. */
const ROOT_OWNERSHIP = { owner: 'root', group: 'root' };

/** Converts parameters to the form that older agents expect, by kind. */
const toLegacyParams: Readonly<Record<string, (params: Params) => Params>> = {
  file: (params) => ({ ...ROOT_OWNERSHIP, mode: 0o644, ...params }),
  directory: (params) => ({ ...ROOT_OWNERSHIP, mode: 0o755, ...params }),
  // Preflight already reports if apt has no such version.
  package: ({ atLeast: _, ...params }) => params,
  certificate: ({ ports: _, ...params }) => params,
  assert: ({ warning: _, ...params }) => params,
  // A reload may not work without the custom command. A rolling restart has the same effect.
  service: ({ reloadCommand, ...params }) => {
    if (reloadCommand === undefined) return params;
    const { reloadOn = [], restartOn = [], ...rest } = params;
    return { ...rest, restartOn: [...(restartOn as string[]), ...(reloadOn as string[])] };
  },
};

const firstSet =
  (...names: readonly string[]) =>
  (params: Params): string | undefined =>
    names.find((name) => params[name] !== undefined);

/**
 * For each kind, finds a parameter or value that older agents reject and that cannot be dropped without changing the
 * resource's meaning.
 */
const UNSUPPORTED: Readonly<Record<string, (params: Params) => string | undefined>> = {
  package: firstSet('newest', 'absent', 'recommends'),
  service: firstSet('masked'),
  command: firstSet('runOn', 'changesNothing'),
  user: firstSet('append', 'password', 'comment'),
  file: firstSet('keepOwnership', 'marks', 'replacesLink'),
  directory: firstSet('parents'),
  hostsEntry: ({ name, aliases = [] }) =>
    [name, ...(aliases as string[])].map(String).find((hostname) => hostname.includes('_')),
  locale: ({ name }) => (name === 'C.UTF-8' ? name : undefined),
};

/** Parameters that require at least `REVISION_OF_GUARDS`. */
const UNSUPPORTED_BEFORE_GUARDS: typeof UNSUPPORTED = {
  user: firstSet('locked'),
  authorizedKey: firstSet('exclusive'),
};

const UNSUPPORTED_BEFORE_DISCOVERY: typeof UNSUPPORTED = {
  exclusive: () => 'exclusive',
  unmanaged: () => 'unmanaged',
};

/** Kinds that older agents do not support. */
const NEW_KINDS: readonly string[] = ['absent', 'packageUpdates'];

/** @throws ControllerError `older_agent` if the host's agent does not support a declared resource */
export function refuseUnknown(
  host: HostName,
  revision: number | undefined,
  { kind, key, params, onlyIf, paths, source }: Declared,
): void {
  if (revision === undefined || revision >= REVISION_OF_PATHS) return;
  const sinceMasks = NEW_KINDS.includes(kind) ? kind : onlyIf === undefined ? UNSUPPORTED[kind]?.(params) : 'onlyIf';
  const name =
    (revision < REVISION_OF_MASKS ? sinceMasks : undefined) ??
    (revision < REVISION_OF_GUARDS ? UNSUPPORTED_BEFORE_GUARDS[kind]?.(params) : undefined) ??
    (revision < REVISION_OF_DISCOVERY ? UNSUPPORTED_BEFORE_DISCOVERY[kind]?.(params) : undefined) ??
    (revision < REVISION_OF_SOURCES && kind === 'packageUpdates' ? firstSet('packages')(params) : undefined) ??
    (revision < REVISION_OF_SIDE_EFFECTS && kind === 'mysqlGrant' ? firstSet('table')(params) : undefined) ??
    (paths && 'paths');
  if (name === undefined) return;
  throw new ControllerError('older_agent', `${kind} ${key}: the agent on ${host} is too old to support \`${name}\``, {
    at: source,
    hint: `upgrade it with: controller hosts upgrade ${host}`,
  });
}

/** Adapts a resource to an agent's protocol revision. An offline agent is assumed to be current. */
export function forAgent<R extends Declared>(revision: number | undefined, declared: R): R {
  const isBefore = (first: number): boolean => revision !== undefined && revision < first;
  const known = isBefore(REVISION_OF_SIDE_EFFECTS) ? withoutEffectChecks(declared) : declared;
  const guarded = isBefore(REVISION_OF_GUARDS) ? withoutWriteAccess(known) : known;
  const resource = isBefore(REVISION_OF_TRANSACTIONS) ? withoutReplaces(guarded) : guarded;
  const change = toLegacyParams[resource.kind];
  if (change === undefined || revision === undefined || revision >= REVISION_OF_UNSTATED) return resource;
  return { ...resource, params: change(resource.params) };
}

/** Replaces `liveSettings` with a warning. The apply warns that the dropped options have no effect. */
function withoutEffectChecks<R extends Declared>(resource: R): R {
  if (resource.kind === 'liveSettings') {
    const name = `the settings of ${resource.key}`.slice(0, 200);
    const warning = diagnostic('agent_too_old', 'they could not be checked, because that needs a current agent');
    return { ...resource, kind: 'assert', key: name, params: { name, path: '/', warning, hint: warning } };
  }
  if (resource.kind !== 'service' && resource.kind !== 'command') return resource;
  const { mayStop, undoFailedRestart, ...params } = resource.params;
  return (mayStop ?? undoFailedRestart) === undefined ? resource : { ...resource, params };
}

/** Drops `replaces`. Older agents reject the option, and let apt remove any package anyway. */
function withoutReplaces<R extends Declared>(resource: R): R {
  const { replaces, ...params } = resource.params;
  return resource.kind === 'package' && replaces !== undefined ? { ...resource, params } : resource;
}

/** Drops `guardWrites`. Older agents reject the option, and let every guard write anyway. */
function withoutWriteAccess<R extends Declared>(resource: R): R {
  const { guardWrites, ...known } = resource;
  return guardWrites === undefined ? resource : (known as R);
}
