import { join } from 'node:path';
import { packText } from '@rolecall/agent/pack';
import { type CustomKind, MAX_PACK_BYTES } from '@rolecall/protocol';
import { z } from 'zod';
import { ansibleTask } from '../../packages/ansible/src/host-task/resource.ts';
import { bundleProvider } from '../../packages/compiler/src/bundle/provider.ts';

const PROVIDER = join(import.meta.dirname, '../../packages/ansible/src/host-task/provider.ts');

test('the pack for host tasks, which contains all of Jinja, is small enough for agents', async () => {
  const { content } = await bundleProvider(PROVIDER, []);
  const kind = { kind: ansibleTask.kind, params: z.toJSONSchema(ansibleTask.params) } as CustomKind;
  const pack = packText(kind, JSON.parse(Buffer.from(content).toString()));
  expect(Buffer.byteLength(pack)).toBeLessThanOrEqual(MAX_PACK_BYTES);
});
