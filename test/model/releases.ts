import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeArchive } from '@rolecall/compiler/archive';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { encodeArchive } from '@rolecall/compiler/encode-archive';
import { hashOf } from '@rolecall/compiler/hash';
import type { Json, Sha256, SiteDocument } from '@rolecall/protocol';
import { type Evaluator, openEvaluator } from '../../packages/controller/src/plan/evaluator/evaluator.ts';
import { codeOf, withPinnedHosts } from '../../packages/controller/src/plan/evaluator/pinned-hosts.ts';
import type { Evaluations } from '../../packages/controller/src/store/content/evaluations.ts';
import { RELEASES, type Release, schemaOf } from './steps.ts';

/**
 * Builds each release once, and shares its evaluator between all controllers. They get bundles without the SDK, which
 * only the evaluator needs, because parsing and hashing that megabyte would take most of the test's time.
 */
export class Releases {
  readonly bundles = {} as Record<Release, Uint8Array>;
  readonly #evaluators = new Map<Sha256, Evaluator>();
  readonly #root = mkdtempSync(join(tmpdir(), 'rolecall-releases-'));

  async build(): Promise<void> {
    const cache = new Map<Sha256, Json>();
    const evaluations: Evaluations = {
      find: async (key) => cache.get(key),
      keep: (key, _, answer) => cache.set(key, answer),
    };
    for (const release of RELEASES) {
      const parameters = { release: `${release}`, schema: `${schemaOf(release)}` };
      const bundled = await bundleSite(join(import.meta.dirname, 'site.ts'), parameters);
      if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
      const content = await bundled.content();
      const archive = decodeArchive(content);
      const files = Object.entries(archive.files).filter(([name]) => !name.startsWith('library/'));
      this.bundles[release] = encodeArchive({ ...archive, files: Object.fromEntries(files) });
      const evaluator = openEvaluator(content, { root: this.#root, evaluations, limits: { idleMs: 60_000 } });
      this.#evaluators.set(hashOf(this.bundles[release]), evaluator);
    }
  }

  readonly openEvaluator = (content: Uint8Array): Evaluator => {
    const archive = decodeArchive(content);
    const shared = this.#evaluators.get(codeOf(archive));
    if (shared === undefined) throw new Error('The controller evaluated a bundle that belongs to no release');
    return {
      bundle: hashOf(content),
      async ask(call) {
        const answer = await shared.ask(call);
        return call.call === 'site' ? (withPinnedHosts(answer as SiteDocument, archive) as typeof answer) : answer;
      },
      close: async () => {},
    };
  };

  async close(): Promise<void> {
    for (const evaluator of this.#evaluators.values()) await evaluator.close();
    rmSync(this.#root, { recursive: true, force: true });
  }
}
