import { join } from 'node:path';
import { packText } from '@rolecall/agent/pack';
import { MAX_PACK_BYTES } from '@rolecall/protocol';
import { ansibleTask } from '../../packages/ansible/src/host-task/resource.ts';
import { bundleProvider } from '../../packages/compiler/src/bundle/provider.ts';
import { broughtKind } from '../../packages/roles/src/custom-kind.ts';

const PROVIDER = join(import.meta.dirname, '../../packages/ansible/src/host-task/provider.ts');

test('the pack for host tasks, which contains all of Jinja, is small enough for agents', async () => {
  const { name, content } = await bundleProvider(PROVIDER, []);
  const provider = new URL(name, 'file:///');
  const kind = broughtKind({ ...ansibleTask, provider }, { file: 'site.ts', line: 1, column: 1 });
  const pack = packText(kind, JSON.parse(Buffer.from(content).toString()));
  expect(Buffer.byteLength(pack)).toBeLessThanOrEqual(MAX_PACK_BYTES);
});
