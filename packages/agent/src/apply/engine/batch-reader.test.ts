import { bindTo, MemoryHost, resource } from '../../testing/memory.ts';
import { BatchReader, readAll } from './batch-reader.ts';

const resourcesOf = (kind: 'pack' | 'setting', count: number) =>
  Array.from({ length: count }, (_, i) => resource(kind, `${kind}-${i}`, { value: 'on' }));

test('reuses earlier observations until something is written', async () => {
  const memory = new MemoryHost();
  const all = bindTo(memory, resourcesOf('pack', 4));
  const seen = await readAll(all.slice(2));
  const reader = new BatchReader(all, memory.host, seen);
  expect(seen.size).toBe(0);
  memory.settings.set('pack-0', 'on').set('pack-3', 'on');
  const readEach = async () => {
    await reader.prepare(all);
    return (await Promise.all(all.map((bound) => reader.read(bound)))).map(({ is }) => is);
  };
  expect(await readEach()).toEqual(['present', 'absent', 'absent', 'absent']);
  reader.forget();
  expect(await readEach()).toEqual(['present', 'absent', 'absent', 'present']);
});

test('reads only the next batch right after a write, and more once it needed no changes', async () => {
  const memory = new MemoryHost();
  const all = bindTo(memory, [...resourcesOf('pack', 2), ...resourcesOf('setting', 40)]);
  const reader = new BatchReader(all, memory.host);
  reader.forget();
  await reader.prepare(all.slice(0, 2));
  expect(memory.reads).toBe(1);
  for (const bound of all) await reader.read(bound);
  expect(memory.reads).toBe(2);
});

test('after a write, runs later guards in advance only as earlier ones pass', async () => {
  const memory = new MemoryHost();
  const sizes: number[] = [];
  const { read } = memory.command;
  memory.command.read = (host, commands) => {
    sizes.push(commands.length);
    return read(host, commands);
  };
  const commands = Array.from({ length: 8 }, (_, i) => resource('command', `command-${i}`));
  const all = bindTo(memory, [...resourcesOf('setting', 1), ...commands]);
  const reader = new BatchReader(all, memory.host);
  reader.forget();
  for (const bound of all) await reader.read(bound);
  expect(sizes).toEqual([1, 1, 2, 4]);
});
