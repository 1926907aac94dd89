import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fakeNode } from './testing/fake-node.ts';

const node = fakeNode();
const at = (name: string): string => join(node.folder, name);

test('a keystore is upgraded once for each new version', async () => {
  writeFileSync(at('keystore'), 'entries');
  writeFileSync(at('tool'), `#!/bin/sh\necho "$1" >>${at('calls')}\n`, { mode: 0o755 });
  const tools = { keystore: at('keystore'), keystore_program: at('tool') };
  node.set({ ...tools, version: '8.13.4' });
  await node.member('make-keystore');
  expect((await node.member('keystore-made')).exitCode).toBe(0);
  node.set(tools);
  expect((await node.member('keystore-made')).exitCode).toBe(1);
  await node.member('make-keystore');
  expect(readFileSync(at('calls'), 'utf8')).toBe('upgrade\nupgrade\n');
  expect(readFileSync(at('keystore.before-8.19.21'), 'utf8')).toBe('entries');
});

test('security is turned off only for the modules that the archive has', async () => {
  const launch = async (login = '') => {
    node.set({ login });
    return (await node.member('launch', 'echo')).stdout;
  };
  expect(await launch()).toBe('\n');
  mkdirSync(at('home/plugins/opensearch-security'), { recursive: true });
  expect(await launch()).toContain('-Eplugins.security.disabled=true');
  mkdirSync(at('home/modules/x-pack-security'), { recursive: true });
  expect(await launch()).toMatch(/http\.ssl\.enabled=false .*transport\.ssl\.enabled=false/);
  expect(await launch('admin')).toBe('\n');
});

test("the server finds the native libraries of OpenSearch's k-NN plugin", async () => {
  const libraries = async () => (await node.member('launch', 'printenv', 'LD_LIBRARY_PATH')).stdout;
  expect(await libraries()).not.toContain('knn');
  mkdirSync(at('home/plugins/opensearch-knn/lib'), { recursive: true });
  expect(await libraries()).toContain(at('home/plugins/opensearch-knn/lib'));
});
