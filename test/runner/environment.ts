import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';

/** Assigning one of these on `globalThis` has no effect. `Date` is not among them, because fake timers replace it. */
const CONSTANTS = 'Array, Buffer, Error, JSON, Map, Math, Number, Object, Promise, Reflect, Set, String, Symbol';

/**
 * The Jest environment of all tests. Jest's sandbox sends every use of a global through a proxy, which is slow.
 * Constants with the same names take precedence.
 */
export default class Environment extends TestEnvironment {
  override async setup(): Promise<void> {
    await super.setup();
    if (this.context !== null) runInContext(`const { ${CONSTANTS} } = globalThis;`, this.context);
  }
}
