import type { Stopped } from '@rolecall/protocol';
import { commandsIn, stopsInCommand } from '@rolecall/protocol/command-stops';
import { unitName } from '@rolecall/resources/unit-name';
import type { Losses } from '../../facts/activity/activity.ts';
import type { ClosedPort } from '../../facts/activity/ports.ts';
import type { LostService } from '../../facts/activity/services.ts';
import type { Activity, RunningContainer } from '../../state/activity.ts';
import type { BoundResource } from '../engine/bound.ts';
import { expectedStops } from '../engine/expected-stops.ts';
import type { ChangedLines } from './changed-lines.ts';

type Written = Pick<BoundResource, 'resource' | 'instead' | 'provider'>;

/** An assignment's changes, as its plan showed them. */
export interface Announcement {
  readonly written: readonly Written[];
  /** The patterns that the site allows. */
  readonly mayStop: readonly string[];
  readonly lines: ChangedLines;
}

const LISTENER_SETTING = /(?<![a-z])(listen|bind|ports?(?![a-z]))/i;
const LOCAL_OR_ANY_ADDRESS = /\b(127\.0\.|localhost|loopback|0\.0\.0\.0)|::1\b/;
const FIRST_UNPRIVILEGED_PORT = 1_024;

const matches = (pattern: string, name: string): boolean =>
  new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '.*')}$`).test(name);

export const unitOf = ({ resource: { kind, key } }: Written): readonly string[] =>
  kind === 'service' || kind === 'container' ? [unitName(key)] : [];

function stopsItself({ resource: { params }, provider, instead }: Written): boolean {
  if (instead?.do === 'restore') return !instead.there || provider.want(params).running === false;
  return instead?.do === 'remove' || params.running === false || params.masked === true;
}

const mayUninstall = ({ resource: { kind, params }, instead }: Written): boolean =>
  instead !== undefined ||
  /^(package|absent$|exclusive$|ansible\.)/.test(kind) ||
  commandsIn(kind, params).some((command) => stopsInCommand(command).some((stop) => stop.of === 'package'));

/** Whether the plan shows a change that may confine a service to loopback. */
function changesAddresses({ written, lines }: Pick<Announcement, 'written' | 'lines'>): boolean {
  const actions = written.filter(({ resource: { kind } }) => kind === 'command' || kind.startsWith('ansible.'));
  return [...lines.removed, ...lines.added, ...actions.map(({ resource }) => JSON.stringify(resource.params))].some(
    (text) => LOCAL_OR_ANY_ADDRESS.test(text) || LISTENER_SETTING.test(text),
  );
}

/** Returns the losses that nothing in the plan explains. The ports of a stopped service are not listed again. Pure. */
export function unannounced(
  before: Activity,
  losses: Losses,
  { written, mayStop, lines }: Announcement,
): readonly Stopped[] {
  const touched = new Set(written.flatMap(unitOf));
  const stoppedUnits = written.filter(stopsItself).flatMap(unitOf);
  const patterns = [...mayStop, ...stoppedUnits, ...written.flatMap(({ resource }) => expectedStops(resource))];
  const isExpected = (name: string): boolean => patterns.some((pattern) => matches(pattern, name));
  const namesOf = (unit: string | undefined): readonly string[] =>
    before.services.flatMap(({ name, stopsWith, sockets }) => (name === unit ? [...stopsWith, ...sockets] : []));
  const isTouched = (unit: string | undefined): boolean => namesOf(unit).some((name) => touched.has(name));

  const mayMoveToLoopback = losses.ports.length > 0 && changesAddresses({ written, lines });

  const explainsService = ({ stopsWith, sockets, isUninstalled }: LostService): boolean =>
    [...stopsWith, ...sockets].some(isExpected) || (isUninstalled && written.some(mayUninstall));

  function explainsPort({ name, unit, program, isOnLoopback }: ClosedPort): boolean {
    if (isOnLoopback && mayMoveToLoopback) return true;
    const [transport, port] = name.split('/');
    const isDown = losses.services.some((lost) => lost.name === unit);
    if (isDown || isExpected(name) || namesOf(unit).some((own) => stoppedUnits.includes(own))) return true;
    const namesPort = (line: string): boolean => new RegExp(`(?<![\\w.])${port}(?![\\w.])`).test(line);
    if (lines.removed.some(namesPort) && !lines.added.some(namesPort)) return true;
    if (isTouched(unit))
      return [...lines.removed, ...lines.added].some((line) => LISTENER_SETTING.test(line) && !namesPort(line));
    // /proc does not say which socket unit holds a port.
    if (program === 'systemd')
      return patterns.some((pattern) => pattern.endsWith('.socket')) || written.some(mayUninstall);
    // Resolvers and relays open and close such ports all the time.
    return transport === 'udp' && Number(port) >= FIRST_UNPRIVILEGED_PORT;
  }

  const explainsContainer = ({ engine, name, owner }: RunningContainer): boolean =>
    isExpected(`container/${name}`) ||
    losses.services.some((lost) => lost.name === `${engine}.service` && explainsService(lost)) ||
    stoppedUnits.includes(`${engine}.service`) ||
    touched.has(`${name}.service`) ||
    touched.has(owner ?? '') ||
    written.some(({ resource: { kind, key } }) => kind === 'compose' && key === owner);

  return [
    ...losses.services.filter((lost) => !explainsService(lost)).map(({ name, state }) => ({ name, detail: state })),
    ...losses.containers
      .filter((lost) => !explainsContainer(lost))
      .map(({ name }) => ({ name: `container/${name}`.slice(0, 300) })),
    ...losses.ports
      .filter((lost) => !explainsPort(lost))
      .map(({ name, unit, program, isReachable }) => ({
        name,
        detail: unit ?? program,
        ...(isReachable && !mayMoveToLoopback && { mustBeReachable: true }),
      })),
  ];
}
