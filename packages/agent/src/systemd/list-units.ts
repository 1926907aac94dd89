import { askSystemd } from './ask.ts';
import type { Call, Reader, Reply } from './message.ts';

/** One unit, as systemd's `ListUnitsByPatterns` and `ListUnitsByNames` describe it. */
export interface ListedUnit {
  readonly name: string;
  readonly loadState: string;
  readonly activeState: string;
  readonly subState: string;
}

const MANAGER = { path: '/org/freedesktop/systemd1', interface: 'org.freedesktop.systemd1.Manager' } as const;

/** Units in one of the given states whose name fits one of the patterns. Throws where systemd is not there or does not answer. */
export async function listUnits(
  socketPath: string,
  states: readonly string[],
  patterns: readonly string[],
): Promise<readonly ListedUnit[]> {
  const [reply] = await askSystemd(socketPath, [
    { ...MANAGER, member: 'ListUnitsByPatterns', args: [states, patterns] },
  ]);
  return unitsIn(reply);
}

/** Asks for these units, loaded or not. The reply lists them in this order, and an alias under its unit's name. */
export const listByNames = (names: readonly string[]): Call => ({
  ...MANAGER,
  member: 'ListUnitsByNames',
  args: [names],
});

/** The units of a reply to either call. Throws if systemd refused it. */
export function unitsIn(reply: Reply | undefined): readonly ListedUnit[] {
  if (reply?.is !== 'answer') throw new Error(`systemd refuses to list its units: ${reply?.message}`);
  const { body } = reply;
  return body.list(8, () => readUnit(body));
}

/** Reads `(ssssssouso)`: the name comes first, the states third to fifth. */
function readUnit(reader: Reader): ListedUnit {
  reader.pad(8);
  const [name = '', , loadState = '', activeState = '', subState = ''] = Array.from({ length: 7 }, () => reader.text());
  reader.uint32();
  reader.text();
  reader.text();
  return { name, loadState, activeState, subState };
}
