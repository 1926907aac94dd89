import { samplesOf } from './samples.ts';

/** Yields each side `runs` times. They take turns to go first, so that neither always follows the other's clean-up. */
export function* alternating<Side>(runs: number, sides: readonly Side[]): Generator<Side> {
  for (let run = 0; run < runs; run++) yield* run % 2 === 0 ? sides : sides.toReversed();
}

export async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await work();
  return (performance.now() - started) / 1_000;
}

/** One figure, measured for several tools or versions. Samples are printed at once, so an interruption loses none. */
export class Comparison {
  readonly #figure: string;
  readonly #unit: string;
  readonly #print: (line: string) => void;
  readonly #values = new Map<string, readonly number[]>();

  constructor(figure: string, unit = 's', print: (line: string) => void = console.log) {
    this.#figure = figure;
    this.#unit = unit;
    this.#print = print;
  }

  add(side: string, value: number): void {
    const values = [...(this.#values.get(side) ?? []), value];
    this.#values.set(side, values);
    this.#print(`${this.#figure}, ${side}, sample ${values.length}: ${value.toFixed(2)} ${this.#unit}`);
  }

  /** Prints the medians of two sides, and their ratio. */
  printRatio(numerator: string, denominator: string): void {
    this.#print(`\n${this.#figure}`);
    const ratio = this.#printMedian(numerator) / this.#printMedian(denominator);
    this.#print(`  ${numerator} ÷ ${denominator}: ${ratio.toFixed(2)}`);
  }

  #printMedian(side: string): number {
    const { median, min, max, count } = samplesOf(this.#values.get(side) ?? []);
    this.#print(
      `  ${side}: ${median.toFixed(2)} ${this.#unit} (median of ${count}, ${min.toFixed(2)} to ${max.toFixed(2)})`,
    );
    return median;
  }
}
