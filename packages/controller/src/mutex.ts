/** Runs asynchronous functions one at a time, in the order of the calls. It is not reentrant. */
export class Mutex {
  #last: Promise<unknown> = Promise.resolve();

  run<T>(work: () => T | Promise<T>): Promise<T> {
    const result = this.#last.then(work);
    this.#last = result.then(ignore, ignore);
    return result;
  }
}

const ignore = (): void => {};
