import type { CatalogResource, Warning } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import type { Guard, GuardResult, Host } from '@rolecall/resources';
import { isObstructed } from '@rolecall/resources/run-guard';
import { redact } from '../../fault.ts';
import type { HostFor } from '../../host/contract.ts';
import { OLD_KERNEL } from '../../host/guard/sandbox.ts';
import type { KnownKinds } from '../packs/provider-of.ts';
import { argvKey, guardsOf } from './programs.ts';

/** Decides which guards of one catalog may write, and collects the warnings about them. */
export class GuardWriteAccess {
  readonly #kinds: KnownKinds;
  readonly #readApplied: () => Promise<ReadonlySet<string>>;
  readonly #writable: ReadonlySet<string>;
  readonly #warnings = new Map<string, DiagnosticText>();
  #applied: Promise<ReadonlySet<string>> | undefined;

  constructor(
    resources: readonly CatalogResource[],
    kinds: KnownKinds,
    readApplied: () => Promise<ReadonlySet<string>>,
  ) {
    this.#kinds = kinds;
    this.#readApplied = readApplied;
    this.#writable = new Set(
      resources.filter(({ guardWrites }) => guardWrites).flatMap((resource) => this.#keysOf(resource)),
    );
  }

  /** Returns hosts whose guards follow these rules. */
  wrap(hostFor: HostFor): HostFor {
    return (work) => {
      const host = hostFor(work);
      return { ...host, guard: (guard) => this.#run(host, guard, work.hide) };
    };
  }

  /** Returns a warning for each resource in `declared` whose guard may write, or tried to. */
  warnings(declared: readonly CatalogResource[]): readonly Warning[] {
    return declared.flatMap((resource) => {
      if (resource.guardWrites === undefined && this.#warnings.size === 0) return [];
      const keys = this.#keysOf(resource);
      const messages =
        resource.guardWrites && keys.length > 0
          ? [
              diagnostic(
                'guard_may_write',
                'its guard is allowed to write to the host, even during a plan (`guardWrites`)',
              ),
            ]
          : keys.flatMap((key) => this.#warnings.get(key) ?? []);
      return messages.map((text) => warningAbout(resource, text));
    });
  }

  #keysOf(resource: CatalogResource): readonly string[] {
    return guardsOf(resource, this.#kinds).map(argvKey);
  }

  async #run(host: Host, guard: Guard, hide: readonly string[]): Promise<GuardResult> {
    if (host.guard === undefined || (this.#writable.size > 0 && this.#writable.has(argvKey(guard)))) {
      return host.query(guard.argv, guard.as);
    }
    const result = await host.guard(guard);
    if (result.untraced !== undefined) {
      const message = `its guard could not be checked for denied writes (${redact(result.untraced, hide)})`;
      const hint = 'if the guard must write, its result is wrong: set `guardWrites: true`';
      this.#warnings.set(argvKey(guard), diagnostic('check_skipped', message, hint));
    }
    if (result.obstacle === undefined) return result;
    const key = argvKey(guard);
    if (result.obstacle.startsWith(OLD_KERNEL)) {
      this.#warnings.set(
        key,
        diagnostic('guard_not_isolated', `its guard ran with write access, because ${OLD_KERNEL}`),
      );
      return host.query(guard.argv, guard.as);
    }
    const warn = (message: string): void => {
      this.#warnings.set(key, diagnostic('guard_tried_to_write', redact(`${message} (${result.obstacle})`, hide)));
    };
    if (!isObstructed(guard, result)) {
      warn('its guard succeeded, but could not write');
      return result;
    }
    this.#applied ??= this.#readApplied();
    if (!(await this.#applied).has(key)) return result;
    warn('its guard fails on a read-only file system, and ran with write access because it is already applied');
    return host.query(guard.argv, guard.as);
  }
}
