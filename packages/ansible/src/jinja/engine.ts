import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import type { Part } from './nodes.ts';
import type { Names } from './scope.ts';
import type { Dict } from './values.ts';

/** The implementation of a filter or test. */
export type Applied = (value: unknown, positional: readonly unknown[], named: Dict, engine: Engine) => unknown;

/** Returns Ansible's answer to a call as JSON, or undefined if there is none. `call` is JSON, and `key` its hash. */
export type Answers = (key: string, call: string) => string | undefined;

/** Everything that expressions can use other than variables. */
export interface Engine {
  readonly filters: Readonly<Record<string, Applied>>;
  readonly tests: Readonly<Record<string, Applied>>;
  /** Functions such as `range`. */
  readonly globals: Names;
  /** Receives a warning each time that a result may differ from Ansible's. */
  readonly warn?: ((warning: DiagnosticText) => void) | undefined;
  /** The results of the filters that only Ansible has. */
  readonly answers?: Answers | undefined;
  /** Loads another template by name. Returns undefined if it doesn't exist. */
  load(name: string): readonly Part[] | undefined;
}
