import { callSystemd } from './call.ts';
import { type ListedUnit, listByNames, unitsIn } from './list-units.ts';
import type { Call, Reader, Reply } from './message.ts';

/** Properties of one unit, as `systemctl show` prints them. */
export type UnitProperties = ReadonlyMap<string, string>;

/**
 * Properties that a single `ListUnitsByNames` call returns for all units. Batching matters because systemd reloads an
 * unused unit from disk on every call.
 */
const LISTED: Readonly<Record<string, keyof ListedUnit>> = {
  Id: 'name',
  LoadState: 'loadState',
  ActiveState: 'activeState',
  SubState: 'subState',
};

/** A list of commands: the program, its arguments, and the details of its last run. */
const COMMANDS = 'a(sasbttttuii)';

/**
 * D-Bus types of the other supported properties: first for all units, then for services
 * (`org.freedesktop.systemd1.Service`).
 */
const UNIT_PROPERTIES: Readonly<Record<string, Type>> = {
  LoadError: '(ss)',
  UnitFileState: 's',
  FragmentPath: 's',
  SourcePath: 's',
  DropInPaths: 'as',
  Names: 'as',
  PartOf: 'as',
  Requires: 'as',
  BindsTo: 'as',
  TriggeredBy: 'as',
  StopWhenUnneeded: 'b',
  NeedDaemonReload: 'b',
  InvocationID: 'ay',
  ActiveEnterTimestampMonotonic: 't',
  InactiveExitTimestampMonotonic: 't',
};
const SERVICE_PROPERTIES: Readonly<Record<string, Type>> = {
  Type: 's',
  RemainAfterExit: 'b',
  NRestarts: 'u',
  Result: 's',
  MainPID: 'u',
  ControlGroup: 's',
  ExecMainStartTimestampMonotonic: 't',
  ExecStop: COMMANDS,
  ExecStopPost: COMMANDS,
};
type Type = 's' | 'b' | 'u' | 't' | 'as' | 'ay' | '(ss)' | typeof COMMANDS;

/** Matches errors that only mean that the property doesn't exist. */
const UNKNOWN = /\.Unknown(Property|Interface)$/;

/** Returns true if the query doesn't need systemctl: no name is a pattern, and all properties are supported. */
export const canQueryDirectly = (names: readonly string[], properties: readonly string[]): boolean =>
  names.every((name) => !/[*?[]/.test(name)) &&
  properties.every((property) => isListed(property) || typeOf(property) !== undefined);

/**
 * Fetches properties for many units in one batch. A unit that doesn't exist has `LoadState=not-found`. Rejects if
 * systemd returns an error for any unit.
 */
export async function unitProperties(
  socketPath: string,
  names: readonly string[],
  properties: readonly string[],
): Promise<ReadonlyMap<string, UnitProperties>> {
  const distinct = [...new Set(names)];
  const [listed, single] = [properties.filter(isListed), properties.filter((property) => !isListed(property))];
  const queries = distinct.flatMap((name) =>
    single.filter((property) => hasProperty(name, property)).map((property) => ({ name, property })),
  );
  const calls = queries.map(({ name, property }) => getCall(name, property));
  const replies = await callSystemd(socketPath, listed.length === 0 ? calls : [...calls, listByNames(distinct)]);
  const units = fromList(distinct, listed, replies[calls.length]);
  for (const [i, { name, property }] of queries.entries()) {
    const reply = replies[i];
    if (reply?.is === 'answer') units.get(name)?.set(property, readValue(reply.body));
    else if (!UNKNOWN.test(reply?.name ?? '')) throw new Error(`cannot query systemd for ${name}: ${reply?.message}`);
  }
  return units;
}

function fromList(
  names: readonly string[],
  properties: readonly string[],
  reply: Reply | undefined,
): ReadonlyMap<string, Map<string, string>> {
  if (properties.length === 0) return new Map(names.map((name) => [name, new Map()]));
  const listed = unitsIn(reply);
  // systemd omits invalid unit names, which makes it impossible to match the rest by position.
  if (listed.length !== names.length)
    throw new Error(`systemd returned ${listed.length} units, expected ${names.length}`);
  const valuesOf = (unit: ListedUnit): Map<string, string> =>
    new Map(properties.map((property) => [property, unit[LISTED[property] ?? 'name']]));
  return new Map(listed.map((unit, i) => [names[i] ?? unit.name, valuesOf(unit)]));
}

const isListed = (property: string): boolean => Object.hasOwn(LISTED, property);
const isService = (name: string): boolean => name.endsWith('.service');
const hasProperty = (name: string, property: string): boolean =>
  Object.hasOwn(UNIT_PROPERTIES, property) || isService(name);
const typeOf = (property: string): Type | undefined => UNIT_PROPERTIES[property] ?? SERVICE_PROPERTIES[property];

const getCall = (name: string, property: string): Call => ({
  path: `/org/freedesktop/systemd1/unit/${escapeLabel(name)}`,
  interface: 'org.freedesktop.DBus.Properties',
  member: 'Get',
  args: [`org.freedesktop.systemd1.${Object.hasOwn(UNIT_PROPERTIES, property) ? 'Unit' : 'Service'}`, property],
});

/** Equivalent to systemd's `bus_label_escape`: hex-escapes non-alphanumeric characters and a leading digit. */
const escapeLabel = (name: string): string =>
  name === ''
    ? '_'
    : Buffer.from(name)
        .toString('latin1')
        .replace(/^[0-9]|[^A-Za-z0-9]/g, (char) => `_${char.charCodeAt(0).toString(16).padStart(2, '0')}`);

function readProgram(body: Reader): string {
  body.pad(8);
  const program = body.text();
  body.list(4, () => body.text());
  for (const type of 'bttttuii') type === 't' ? body.uint64() : body.uint32();
  return program;
}

/** Reads a variant and formats it like `systemctl show`, except that a command is only its program. */
function readValue(body: Reader): string {
  const type = body.signature();
  switch (type) {
    case 's':
      return body.text();
    case 'b':
      return body.uint32() === 0 ? 'no' : 'yes';
    case 'u':
      return String(body.uint32());
    case 't':
      return String(body.uint64());
    case 'as':
      return body.list(4, () => body.text()).join(' ');
    case 'ay':
      return body.list(1, () => body.byte().toString(16).padStart(2, '0')).join('');
    case COMMANDS:
      return body.list(8, () => readProgram(body)).join(' ');
    case '(ss)': {
      body.pad(8);
      const [name, message] = [body.text(), body.text()];
      return name === '' ? '' : `${name} "${message}"`;
    }
    default:
      throw new Error(`systemd returned a value of unexpected type ${type}`);
  }
}
