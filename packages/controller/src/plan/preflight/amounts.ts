import { sizeText } from '@rolecall/protocol/byte-size';

/** Formats a size in decimal units, as vendors quote them: `4 GB`, `512 MB`. */
export const showBytes = (bytes: number): string => sizeText(bytes, 'decimal');

/** Returns a formatter with the units in which `given` was probably written, because only its bytes are known. */
export function inUnitsOf(given: number): (bytes: number) => string {
  const isDecimal = given % 1_000 === 0 && given % 2 ** 20 !== 0;
  return (bytes) => sizeText(bytes, isDecimal ? 'decimal' : 'binary');
}

/** Formats a list of alternatives: `1, 3 or 5`. */
export const formatAlternatives = (values: readonly (string | number)[]): string =>
  values.length < 2 ? `${values[0] ?? ''}` : `${values.slice(0, -1).join(', ')} or ${values.at(-1)}`;

/** Ratio of GiB to GB (IEC 80000-13). People call a 4 GiB machine "4 GB", so either unit is accepted. */
export const GB_PER_GIB = 2 ** 30 / 1e9;
