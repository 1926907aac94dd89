import { scaleTimeout } from '@rolecall/lab';
import Environment from './environment.ts';

interface TestEvent {
  readonly name: string;
  readonly hook?: { timeout?: number };
  readonly test?: { timeout?: number };
}

/** The Jest environment of host suites. It applies `LAB_TIMEOUT_SCALE` to tests and hooks. */
export default class HostEnvironment extends Environment {
  /** `beforeEach` hooks start many times. */
  readonly #scaled = new WeakSet<object>();

  handleTestEvent({ name, hook, test }: TestEvent, { testTimeout }: { readonly testTimeout: number }): void {
    const entry = hook ?? test;
    if (!['hook_start', 'test_start'].includes(name) || entry === undefined || this.#scaled.has(entry)) return;
    this.#scaled.add(entry);
    entry.timeout = scaleTimeout(entry.timeout ?? testTimeout);
  }
}
