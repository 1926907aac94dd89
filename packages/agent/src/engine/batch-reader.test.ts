import { bindTo, MemoryHost, resource } from '../testing/memory.ts';
import { BatchReader, readAll } from './batch-reader.ts';

const some = (kind: 'pack' | 'setting', count: number) =>
  Array.from({ length: count }, (_, i) => resource(kind, `${kind}-${i}`, { value: 'on' }));

test('what was seen just before is not read again, until something is written', async () => {
  const memory = new MemoryHost();
  const all = bindTo(memory, some('pack', 4));
  const seen = await readAll(all.slice(2));
  const reader = new BatchReader(all, memory.host, seen);
  expect(seen.size).toBe(0);
  memory.settings.set('pack-0', 'on').set('pack-3', 'on');
  const readEach = async () => {
    await reader.prepare(all);
    return (await Promise.all(all.map((one) => reader.read(one)))).map(({ is }) => is);
  };
  expect(await readEach()).toEqual(['present', 'absent', 'absent', 'absent']);
  reader.forget();
  expect(await readEach()).toEqual(['present', 'absent', 'absent', 'present']);
});

test('right after a write only the next neighbours are read, and more once those needed none', async () => {
  const memory = new MemoryHost();
  const all = bindTo(memory, [...some('pack', 2), ...some('setting', 40)]);
  const reader = new BatchReader(all, memory.host);
  reader.forget();
  await reader.prepare(all.slice(0, 2));
  expect(memory.reads).toBe(1);
  for (const one of all) await reader.read(one);
  expect(memory.reads).toBe(2);
});
