import type { Warning } from '@rolecall/protocol';
import type { Footprint, Host } from '@rolecall/resources';
import { folderOf } from '@rolecall/resources/paths';
import { protectedError } from '@rolecall/resources/protection';
import { isRhel } from '../../host/family.ts';
import type { BoundResource } from './bound.ts';

type Subject = Pick<Warning, 'kind' | 'key'>;

/**
 * Follows the changes of a plan in order, and predicts the failures that their paths would cause: a missing directory
 * or package, and an immutable or append-only file.
 */
export class PathChecks {
  readonly #host: Host;
  readonly #warnings: Warning[] = [];
  /** The paths that the changes so far write or remove. */
  readonly #changed: { readonly subject: Subject; readonly path: string }[] = [];
  /** Paths that are known to exist by now, or that were already reported as missing. */
  readonly #settled = new Set<string>(['/']);
  /** Directories in which earlier changes may create anything. */
  readonly #trees = new Set<string>();

  constructor(host: Host) {
    this.#host = host;
  }

  /** Records a resource that the apply would change. */
  async add({ provider, params, resource: { kind, key }, instead }: BoundResource): Promise<void> {
    const footprint: Footprint = provider.footprint?.(params) ?? { paths: [], trees: ['/'] };
    const subject = { kind, key };
    for (const path of footprint.paths) this.#changed.push({ subject, path });
    if (instead !== undefined) return;
    const missing = await this.#findMissing(footprint);
    if (missing !== undefined) this.#warn(subject, missing);
    for (const path of [...footprint.paths, ...(footprint.trees ?? [])]) this.#settle(path);
    for (const tree of footprint.trees ?? []) this.#trees.add(tree);
  }

  /** Returns the warnings for all recorded changes. */
  async warnings(): Promise<readonly Warning[]> {
    const paths = this.#changed.flatMap(({ path }) => [path, folderOf(path)]);
    const protections = paths.length === 0 ? undefined : await this.#host.protections?.(paths);
    for (const { subject, path } of protections?.size ? this.#changed : []) {
      const blocked = protections?.has(path) ? path : folderOf(path);
      const protection = protections?.get(blocked);
      if (protection === undefined) continue;
      this.#warn(subject, `an apply would fail here: ${protectedError(blocked, protection).message}`);
    }
    return this.#warnings;
  }

  async #findMissing({ paths, createsParents, needs }: Footprint): Promise<string | undefined> {
    if (needs !== undefined && !(needs.onlyOnDebian && isRhel()) && (await this.#isMissing(needs.path))) {
      return `It needs the package ${needs.packageName}, which is not installed. Declare pkg('${needs.packageName}') before it, unless an earlier role does`;
    }
    for (const directory of createsParents ? [] : paths.map(folderOf)) {
      if (await this.#isMissing(directory))
        return `The directory ${directory} does not exist, so an apply would fail here unless an earlier role creates it. Declare directory('${directory}') before it`;
    }
    return undefined;
  }

  async #isMissing(path: string): Promise<boolean> {
    if (this.#settled.has(path) || ancestry(path).some((ancestor) => this.#trees.has(ancestor))) return false;
    this.#settled.add(path);
    // If the path cannot be inspected, reading the resource has already reported why.
    return this.#host.stat(path).then(
      (entry) => entry === undefined,
      () => false,
    );
  }

  #settle(path: string): void {
    for (const ancestor of ancestry(path)) this.#settled.add(ancestor);
  }

  #warn(subject: Subject, sentence: string): void {
    this.#warnings.push({ ...subject, sentence: sentence.slice(0, 500) });
  }
}

/** Returns a path and all directories above it. */
const ancestry = (path: string): readonly string[] => (path === '/' ? ['/'] : [path, ...ancestry(folderOf(path))]);
