import { askSystemd } from './ask.ts';
import { type ListedUnit, listByNames, unitsIn } from './list-units.ts';
import type { Call, Reader, Reply } from './message.ts';

/** Properties of one unit, as `systemctl show` prints them. */
export type UnitProperties = ReadonlyMap<string, string>;

/**
 * Properties that one `ListUnitsByNames` returns for all units. systemd loads an unused unit from disk again for every call about it.
 */
const LISTED: Readonly<Record<string, keyof ListedUnit>> = {
  Id: 'name',
  LoadState: 'loadState',
  ActiveState: 'activeState',
  SubState: 'subState',
};

/** D-Bus types of the other properties that can be asked for: of every unit, and of units of its type (`org.freedesktop.systemd1.Service` …). */
const OF_UNITS: Readonly<Record<string, Type>> = {
  LoadError: '(ss)',
  UnitFileState: 's',
  FragmentPath: 's',
  NeedDaemonReload: 'b',
  InvocationID: 'ay',
  ActiveEnterTimestampMonotonic: 't',
};
const OF_SERVICES: Readonly<Record<string, Type>> = { Type: 's', RemainAfterExit: 'b', NRestarts: 'u', Result: 's' };
type Type = 's' | 'b' | 'u' | 't' | 'ay' | '(ss)';

/** Errors that say that there is no such property; every other error is one. */
const UNKNOWN = /\.Unknown(Property|Interface)$/;

/** Whether these can be asked for without systemctl: names without patterns, and properties whose form is known here. */
export const canAsk = (names: readonly string[], properties: readonly string[]): boolean =>
  names.every((name) => !/[*?[]/.test(name)) &&
  properties.every((each) => isListed(each) || typeOf(each) !== undefined);

/**
 * Properties of many units by name, asked of systemd at once. A unit that does not exist has `LoadState=not-found`. Throws where systemd
 * does not answer for one of them.
 */
export async function unitProperties(
  socketPath: string,
  names: readonly string[],
  properties: readonly string[],
): Promise<ReadonlyMap<string, UnitProperties>> {
  const distinct = [...new Set(names)];
  const [listed, single] = [properties.filter(isListed), properties.filter((property) => !isListed(property))];
  const asked = distinct.flatMap((name) =>
    single.filter((property) => isOf(name, property)).map((property) => ({ name, property })),
  );
  const calls = asked.map(({ name, property }) => getCall(name, property));
  const replies = await askSystemd(socketPath, listed.length === 0 ? calls : [...calls, listByNames(distinct)]);
  const units = fromList(distinct, listed, replies[calls.length]);
  for (const [i, { name, property }] of asked.entries()) {
    const reply = replies[i];
    if (reply?.is === 'answer') units.get(name)?.set(property, readValue(reply.body));
    else if (!UNKNOWN.test(reply?.name ?? ''))
      throw new Error(`systemd does not answer for ${name}: ${reply?.message}`);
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
  // systemd leaves out a name that no unit can have, and then the others cannot be told apart.
  if (listed.length !== names.length) throw new Error(`systemd lists ${listed.length} of ${names.length} units`);
  const valuesOf = (unit: ListedUnit): Map<string, string> =>
    new Map(properties.map((property) => [property, unit[LISTED[property] ?? 'name']]));
  return new Map(listed.map((unit, i) => [names[i] ?? unit.name, valuesOf(unit)]));
}

const isListed = (property: string): boolean => Object.hasOwn(LISTED, property);
const isService = (name: string): boolean => name.endsWith('.service');
const isOf = (name: string, property: string): boolean => Object.hasOwn(OF_UNITS, property) || isService(name);
const typeOf = (property: string): Type | undefined => OF_UNITS[property] ?? OF_SERVICES[property];

const getCall = (name: string, property: string): Call => ({
  path: `/org/freedesktop/systemd1/unit/${escaped(name)}`,
  interface: 'org.freedesktop.DBus.Properties',
  member: 'Get',
  args: [`org.freedesktop.systemd1.${Object.hasOwn(OF_UNITS, property) ? 'Unit' : 'Service'}`, property],
});

/** As systemd's `bus_label_escape`: all but letters and digits in hexadecimal, a leading digit too. */
const escaped = (name: string): string =>
  name === ''
    ? '_'
    : Buffer.from(name)
        .toString('latin1')
        .replace(/^[0-9]|[^A-Za-z0-9]/g, (char) => `_${char.charCodeAt(0).toString(16).padStart(2, '0')}`);

/** A variant, in the words of `systemctl show`. */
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
    case 'ay':
      return body.list(1, () => body.byte().toString(16).padStart(2, '0')).join('');
    case '(ss)': {
      body.pad(8);
      const [name, message] = [body.text(), body.text()];
      return name === '' ? '' : `${name} "${message}"`;
    }
    default:
      throw new Error(`systemd answers with a value of the type ${type}, which was not expected`);
  }
}
