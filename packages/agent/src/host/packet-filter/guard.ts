import { ResourceError } from '@rolecall/resources/error';
import { messageOf } from '../../error.ts';
import { query } from '../query.ts';
import { rulesToAdd } from './advice.ts';
import { type Endpoint, reach } from './reach.ts';
import { type Load, loadsFor } from './restore.ts';
import { readTables, type Table } from './tables.ts';

/** How long the controller gets to answer under a step's rules. */
const NEW_RULES_MS = 6_000;
/** How long it gets under the old ones. It may be restarting. */
const OLD_RULES_MS = 20_000;
/** The tables after one step also serve as those before the next, if that starts this soon. */
const REUSE_MS = 1_000;

/** The packet filter around one step. */
export interface Watched {
  readonly before: readonly Table[];
  /** Set once the step's rules have been taken out to see whether they are to blame. */
  readonly after?: readonly Table[];
}

export interface GuardOptions {
  readonly controller: () => Endpoint;
  /** How users allow such a step, for the error's hint. */
  readonly optOut: string;
  readonly onUnreadable?: (reason: string) => void;
  readonly system?: FilterSystem;
}

/** The guard's access to the host. */
export interface FilterSystem {
  readonly read: typeof readTables;
  readonly reach: typeof reach;
  load(load: Load): Promise<void>;
}

const SYSTEM: FilterSystem = {
  read: readTables,
  reach,
  async load({ argv, input }) {
    const { exitCode, stderr } = await query(argv, undefined, {}, input);
    if (exitCode !== 0) throw new Error(`${argv[0]} failed: ${stderr.trim().slice(0, 500)}`);
  },
};

/** A controller on this host, or at the end of an SSH tunnel, is not reached through the network. */
const isLoopback = ({ host }: Endpoint): boolean => /^(localhost$|127\.|::1$)/.test(host);

/** `ufw status` looks for the same chain. */
const hasUfw = (tables: readonly Table[]): boolean => tables.some(({ text }) => /^:ufw-user-input /m.test(text));
const DISABLE_UFW: Load = { argv: ['ufw', 'disable'], input: '' };

/** Undoes the changes to the packet filter with which a step cuts the agent off. */
export class FilterGuard {
  readonly #options: GuardOptions;
  readonly #system: FilterSystem;
  /** Steps run in parallel, but none may see the tables in the middle of another one's check. */
  #queue: Promise<unknown> = Promise.resolve();
  #latest: { readonly tables: readonly Table[]; readonly at: number } | undefined;
  #lastError: ResourceError | undefined;
  /** Set if the controller did not answer under any rules. */
  #isAway = false;

  constructor(options: GuardOptions) {
    this.#options = options;
    this.#system = options.system ?? SYSTEM;
  }

  /**
   * Call this before a step, and the result after it. That throws if the step was undone. `save` is given what
   * {@link resume} needs.
   */
  async watch(save: (watched: Watched) => void = () => {}): Promise<() => Promise<void>> {
    const before = await this.#inTurn(() => this.#before());
    if (before === undefined) return async () => {};
    save({ before });
    const earlierError = this.#lastError;
    return () =>
      this.#inTurn(async () => {
        // The undo for a parallel step may have included the changes of this one.
        if (this.#lastError !== earlierError) throw this.#lastError;
        await this.#check(before, save);
      });
  }

  /** Checks a step that another process had watched. */
  resume({ before, after }: Watched, save: (watched: Watched) => void): Promise<void> {
    return this.#inTurn(async () => {
      if (after !== undefined) await this.#restore(after, before);
      await this.#check(before, save);
    });
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }

  async #before(): Promise<readonly Table[] | undefined> {
    const controller = this.#options.controller();
    if (isLoopback(controller)) return undefined;
    if (this.#isAway && (await this.#system.reach(controller, 0)) === undefined) return undefined;
    this.#isAway = false;
    return this.#latest !== undefined && performance.now() - this.#latest.at < REUSE_MS
      ? this.#latest.tables
      : this.#read();
  }

  async #read(): Promise<readonly Table[] | undefined> {
    this.#latest = await this.#system.read().then(
      (tables) => ({ tables, at: performance.now() }),
      (error: unknown) => void this.#options.onUnreadable?.(messageOf(error)),
    );
    return this.#latest?.tables;
  }

  async #check(before: readonly Table[], save: (watched: Watched) => void): Promise<void> {
    const after = await this.#read();
    if (after === undefined || loadsFor(before, before, after).length === 0) return;
    const controller = this.#options.controller();
    if ((await this.#system.reach(controller, NEW_RULES_MS)) !== undefined) return;
    save({ before, after });
    this.#latest = undefined;
    const error = await this.#blame(before, after, controller).catch(
      (cause: unknown) =>
        new ResourceError(
          'not_undone',
          `the controller is unreachable since this step changed the packet filter, and the undo failed: ${messageOf(cause)}`,
          { concerns: 'all' },
        ),
    );
    if (error === undefined) return;
    this.#lastError = error;
    throw error;
  }

  /** Switches between the old and the new rules. Returns an error, and leaves the old ones, only if the new ones make the difference. */
  async #blame(
    before: readonly Table[],
    after: readonly Table[],
    controller: Endpoint,
  ): Promise<ResourceError | undefined> {
    const undone = await this.#restore(before, before);
    const address = await this.#system.reach(controller, OLD_RULES_MS);
    await this.#restore(after, undone);
    this.#isAway = address === undefined;
    // The controller may have come back just then.
    if (address === undefined || (await this.#system.reach(controller, 0)) !== undefined) return undefined;
    // Without its chains, an enabled ufw rejects new rules, including the error's suggestion.
    if (hasUfw(after) && !hasUfw(before)) await this.#system.load(DISABLE_UFW).catch(() => {});
    await this.#restore(before, before);
    const changed = after.filter(({ text }) => !before.some((table) => table.text === text));
    return new ResourceError(
      'undone',
      `this step's firewall rules cut the agent off from the controller (${address} port ${controller.port}), so the host undid them`,
      {
        concerns: 'all',
        hint: `Before this step, add ${rulesToAdd(changed, controller, address)}. Only the kernel's rules were undone: if the step also saved them, they can cut the host off at the next boot or reload. To allow that, ${this.#options.optOut}.`,
      },
    );
  }

  async #restore(target: readonly Table[], base: readonly Table[]): Promise<readonly Table[]> {
    for (const load of loadsFor(target, base, await this.#system.read())) await this.#system.load(load);
    return this.#system.read();
  }
}
