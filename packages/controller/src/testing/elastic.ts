import { hash } from 'node:crypto';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Facts, HostName, Input, Sha256 } from '@rolecall/protocol';
import { commit } from '../store/core/commit.ts';
import { putFacts, sharedFactsOf } from '../store/facts/facts.ts';
import { setHostPolicy } from '../store/hosts/host-policies.ts';
import { setLabels } from '../store/hosts/hosts.ts';
import type { Bed } from './bed.ts';
import { type Actor, type Finished, Versions } from './versions.ts';

export const WEB = { env: 'production', tier: 'web' };

/** Applies the site `sites/elastic.ts` on a test bed. */
export class Elastic {
  readonly versions: Versions;
  readonly #bed: Bed;

  constructor(bed: Bed) {
    this.#bed = bed;
    this.versions = new Versions(bed);
  }

  async of(version: number): Promise<Pick<Input<'runs.start'>, 'bundle' | 'parameters'>> {
    const parameters = { version: `${version}` };
    const bundled = await bundleSite(join(import.meta.dirname, 'sites/elastic.ts'), parameters);
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    return { bundle: await this.#bed.controller.services.blobs.put(await bundled.content()), parameters };
  }

  async apply(version: number, more: Partial<Input<'runs.start'>> = {}, actor?: Actor): Promise<Finished> {
    return this.versions.apply({ ...(await this.of(version)), ...more }, actor);
  }

  /** Gives a host of the bed the labels and the policy that a token would. */
  async enroll(
    host: string,
    labels: Readonly<Record<string, string>> = WEB,
    automatic = true,
    expireAfterMs: number | null = null,
  ): Promise<void> {
    const name = host as HostName;
    await commit(
      this.#bed.controller.database,
      setLabels(name, labels),
      setHostPolicy(name, { automatic, expireAfterMs }),
    );
  }

  async changeFacts(host: string, changes: Partial<Facts>): Promise<void> {
    const { database } = this.#bed.controller;
    const facts = { ...(await sharedFactsOf(database, host)), ...changes } as Facts;
    await commit(database, putFacts(host as HostName, hash('sha256', JSON.stringify(facts)) as Sha256, facts));
  }

  /** Returns the content of a file on a host, or undefined if it does not exist. */
  read(host: string, path: string): string | undefined {
    const written = this.#bed.agent(host).read(`file:${path}`);
    return written && (JSON.parse(written) as { readonly content: string }).content;
  }
}
