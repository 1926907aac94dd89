import { JinjaError } from './jinja/error.ts';

/** Stands for a variable that a host task sets. Only other host tasks can read it. */
export class Recorded {
  /** The unevaluated value that applies if the task is skipped. */
  readonly fallback: unknown;

  constructor(fallback: unknown) {
    this.fallback = fallback;
  }
}

/** A variable from a file that only applies if the host has set the fact `flag`. */
export class Conditional extends Recorded {
  readonly flag: string;
  readonly value: unknown;

  constructor(flag: string, value: unknown, fallback: unknown) {
    super(fallback);
    this.flag = flag;
    this.value = value;
  }

  /** Returns true if this file, or a conditional file before it, overrides `value`. */
  covers(value: unknown): boolean {
    return this.fallback instanceof Conditional ? this.fallback.covers(value) : this.fallback === value;
  }
}

/**
 * A host task that computes the names of its variables is recorded under their template.
 * @throws JinjaError if such a task may have set `name`, or any variable if there is no name
 */
export function assertNotComputed(recorded: readonly string[], name?: string): void {
  const template = recorded.find((other) => {
    const [prefix = '', suffix] = other.split(/\{\{.*\}\}/s);
    return suffix !== undefined && (name === undefined || (name.startsWith(prefix) && name.endsWith(suffix)));
  });
  if (template)
    throw new JinjaError('unsupported', `a lookup cannot see the variables that the host sets as ${template}`);
}
