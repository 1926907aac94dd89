import { statSync } from 'node:fs';
import { relative } from 'node:path';
import type { Plugin } from 'esbuild';
import { checkConfined } from './confine.ts';

const MIB = 1024 * 1024;
/** A larger file could not reach a host, because each evaluator response has the same limit. */
const MAX_FILE_BYTES = 16 * MIB;
/** The command line and the controller both hold several copies of a bundle in memory. */
const MAX_SITE_BYTES = 64 * MIB;
/** The largest bundle that the controller accepts: the site in base64, its source map, and the shared libraries. */
export const MAX_BUNDLE_BYTES = 2 * MAX_SITE_BYTES;

export const USE_ARTIFACT =
  'Store large files with `controller artifacts add`, and install them with the `artifact` resource.';

const inMiB = (bytes: number): string => `${Math.ceil((bytes / MIB) * 10) / 10} MiB`;

/** Adds up the sizes of a site's modules and files, before they are read. */
export class SiteSize {
  readonly #counted = new Set<string>();
  #bytes = 0;

  /** @throws Error if the file is too large, or takes the site over its limit */
  add(path: string): void {
    if (this.#counted.has(path)) return;
    checkConfined(path);
    const { size } = statSync(path);
    const name = relative(process.cwd(), path);
    if (size > MAX_FILE_BYTES) {
      throw new Error(
        `${name} is ${inMiB(size)}, and the limit for a file in a site is ${inMiB(MAX_FILE_BYTES)}. ${USE_ARTIFACT}`,
      );
    }
    if (this.#bytes + size > MAX_SITE_BYTES) {
      throw new Error(
        `${name} (${inMiB(size)}) takes the site over its limit of ${inMiB(MAX_SITE_BYTES)}. ${USE_ARTIFACT}`,
      );
    }
    this.#counted.add(path);
    this.#bytes += size;
  }
}

/** Counts every imported file, such as a large JSON document. It must come before the plugins that read them. */
export const limitImports = (size: SiteSize): Plugin => ({
  name: 'limit-imports',
  setup(build) {
    build.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
      try {
        size.add(path);
        return undefined;
      } catch (error) {
        return { errors: [{ text: (error as Error).message }] };
      }
    });
  },
});
