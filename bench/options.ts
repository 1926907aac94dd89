import { type ParseArgsConfig, parseArgs } from 'node:util';

/** Parses a benchmark's options. Prints the usage and exits if they are invalid. */
export function optionsOf<const Options extends NonNullable<ParseArgsConfig['options']>>(
  usage: string,
  options: Options,
): ReturnType<typeof parseArgs<{ options: Options }>>['values'] {
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`);
    process.exit(1);
  }
}

/** Parses the value of an option such as `--runs`. */
export function positiveInteger(option: string, text: string): number {
  if (/^[1-9]\d{0,4}$/.test(text)) return Number(text);
  throw new Error(`${option}: "${text}" is not a number from 1 to 99999.`);
}
