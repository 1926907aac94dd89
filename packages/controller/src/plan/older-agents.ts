import {
  type Declared,
  type HostName,
  REVISION_OF_GUARDS,
  REVISION_OF_MASKS,
  REVISION_OF_UNSTATED,
} from '@rolecall/protocol';
import { ControllerError } from '../error.ts';

type Params = Declared['params'];

/** What an older agent wants to be told of everything it writes. */
const OF_ROOT = { owner: 'root', group: 'root' };

/** Parameters in the form that agents knew before, by kind. */
const former: Readonly<Record<string, (params: Params) => Params>> = {
  file: (params) => ({ ...OF_ROOT, mode: 0o644, ...params }),
  directory: (params) => ({ ...OF_ROOT, mode: 0o755, ...params }),
  // Preflight has said already where apt has no such version.
  package: ({ atLeast: _, ...params }) => params,
  certificate: ({ ports: _, ...params }) => params,
  assert: ({ warning: _, ...params }) => params,
  // Without its own command a reload may not be possible: a restart does the same, and members take turns.
  service: ({ reloadCommand, ...params }) => {
    if (reloadCommand === undefined) return params;
    const { reloadOn = [], restartOn = [], ...rest } = params;
    return { ...rest, restartOn: [...(restartOn as string[]), ...(reloadOn as string[])] };
  },
};

const stated =
  (...names: readonly string[]) =>
  (params: Params): string | undefined =>
    names.find((name) => params[name] !== undefined);

/** Parameters without which a resource would be another, and names, that older agents refuse. */
const UNKNOWN: Readonly<Record<string, (params: Params) => string | undefined>> = {
  package: stated('newest', 'absent', 'recommends'),
  service: stated('masked'),
  command: stated('runOn', 'changesNothing'),
  user: stated('append', 'password', 'comment'),
  file: stated('keepOwnership', 'marks', 'replacesLink'),
  directory: stated('parents'),
  hostsEntry: ({ name, aliases = [] }) => [name, ...(aliases as string[])].map(String).find((one) => one.includes('_')),
  locale: ({ name }) => (name === 'C.UTF-8' ? name : undefined),
};

/** Parameters that agents know since `REVISION_OF_GUARDS`. */
const UNKNOWN_BEFORE_GUARDS: typeof UNKNOWN = { user: stated('locked'), authorizedKey: stated('exclusive') };

/** Kinds that older agents do not know. */
const NEW_KINDS: readonly string[] = ['absent', 'packageUpdates'];

/** @throws ControllerError `older_agent` where the agent of a host cannot do what is declared */
export function refuseUnknown(
  host: HostName,
  revision: number | undefined,
  { kind, key, params, onlyIf, source }: Declared,
): void {
  if (revision === undefined || revision >= REVISION_OF_GUARDS) return;
  const sinceMasks = NEW_KINDS.includes(kind) ? kind : onlyIf === undefined ? UNKNOWN[kind]?.(params) : 'onlyIf';
  const name = (revision < REVISION_OF_MASKS ? sinceMasks : undefined) ?? UNKNOWN_BEFORE_GUARDS[kind]?.(params);
  if (name === undefined) return;
  throw new ControllerError(
    'older_agent',
    `${kind} ${key}: the agent of ${host} is of an older release, which does not know \`${name}\``,
    { at: source, hint: 'bring it to the release of the controller: controller hosts upgrade' },
  );
}

/** A resource as an agent of this revision takes it; an agent that is away is taken for a new one. */
export function forAgent<R extends Declared>(revision: number | undefined, declared: R): R {
  const resource = revision !== undefined && revision < REVISION_OF_GUARDS ? withoutWriteAccess(declared) : declared;
  const change = former[resource.kind];
  if (change === undefined || revision === undefined || revision >= REVISION_OF_UNSTATED) return resource;
  return { ...resource, params: change(resource.params) };
}

/** Older agents let every guard write, and refuse the option. */
function withoutWriteAccess<R extends Declared>(resource: R): R {
  const { guardWrites, ...known } = resource;
  return guardWrites === undefined ? resource : (known as R);
}
