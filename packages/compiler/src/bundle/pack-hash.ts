import { fileURLToPath } from 'node:url';
import { packText } from '@rolecall/agent/pack';
import type { Sha256 } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { broughtKind } from '@rolecall/roles/declare';
import { providerAt } from './build.ts';
import { hashOf } from './hash.ts';
import { asBuilt } from './local-files.ts';

/** Returns the hash of the pack that a controller of this version builds for a kind. */
export async function packHashOf(kind: Parameters<typeof broughtKind>[0]): Promise<Sha256> {
  const { name, content } = await providerAt(asBuilt(fileURLToPath(kind.provider)));
  const described = broughtKind(
    { ...kind, provider: new URL(name, 'file:///') },
    { file: 'site.ts', line: 1, column: 1 },
  );
  // The evaluator sorts the keys of the schema, and their order affects the validator.
  const sorted = JSON.parse(canonical(described));
  return hashOf(Buffer.from(packText(sorted, JSON.parse(Buffer.from(content).toString()))));
}
