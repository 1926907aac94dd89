import type { Warning } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import type { Footprint, Host } from '@rolecall/resources';
import { MANAGED, pathsOf } from '@rolecall/resources/kind-paths';
import { folderOf } from '@rolecall/resources/paths';
import { predictedFailure } from '@rolecall/resources/predicted-failure';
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
  async add({ provider, params, resource, instead }: BoundResource): Promise<void> {
    const stated: Footprint = provider.footprint?.(params) ?? { paths: [], trees: ['/'] };
    const footprint = { ...stated, paths: stated.paths ?? outermost(pathsOf({ ...resource, params }, MANAGED)) };
    const subject = { kind: resource.kind, key: resource.key };
    for (const path of footprint.paths) this.#changed.push({ subject, path });
    if (instead !== undefined) return;
    const missing = await this.#findMissing(footprint);
    if (missing !== undefined) this.#warnings.push(warningAbout(subject, missing));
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
      this.#warnings.push(warningAbout(subject, predictedFailure(protectedError(blocked, protection).message)));
    }
    return this.#warnings;
  }

  async #findMissing({ paths = [], createsParents, needs }: Footprint): Promise<DiagnosticText | undefined> {
    if (needs !== undefined && !(needs.onlyOnDebian && isRhel()) && (await this.#isMissing(needs.path))) {
      return diagnostic(
        'missing_prerequisite',
        `it needs the package ${needs.packageName}, which is not installed`,
        `declare pkg('${needs.packageName}') before it, unless an earlier role does`,
      );
    }
    for (const directory of createsParents ? [] : paths.map(folderOf)) {
      if (await this.#isMissing(directory))
        return diagnostic(
          'missing_prerequisite',
          `the directory ${directory} does not exist`,
          `declare directory('${directory}') before it, unless an earlier role does`,
        );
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
}

/** A resource creates the directories between its own paths. */
const outermost = (paths: readonly string[]): readonly string[] =>
  paths.filter((path) => !paths.includes(folderOf(path)) || path === '/');

/** Returns a path and all directories above it. */
const ancestry = (path: string): readonly string[] => (path === '/' ? ['/'] : [path, ...ancestry(folderOf(path))]);
