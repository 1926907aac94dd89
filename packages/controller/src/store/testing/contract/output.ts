import { addCommand, commandsOn, endCommand, hostOfCommand } from '../../commands/commands.ts';
import { outputAfter, readOutput, type StoredChunk, storeOutput } from '../../commands/output.ts';
import { addShell, addShellSize, listShells, openShells, shellOf, sizesAfter } from '../../commands/shells.ts';
import { revokeHost } from '../../hosts/hosts.ts';
import { dropCommands, dropStream, streamsAfter } from '../../retention/pruning.ts';
import { ALL_TIME, a, b, chunk, database, NEVER, ODD_TEXT, textOf, write } from './fixture.ts';

async function chunksOf(prefix: string, after?: number): Promise<readonly StoredChunk[]> {
  const chunks: StoredChunk[] = [];
  for await (const stored of readOutput(database, prefix, after)) chunks.push(stored);
  return chunks;
}

export function outputContract(): void {
  const kept = async () => (await chunksOf('')).map(({ host, of }) => `${host} ${of}`);

  test('stores each byte once, and reads it back in order', async () => {
    expect(await write(...[0, 0, 9, 1].map((offset) => storeOutput(a, chunk('r1/x', 'a\0', offset))))).toMatchObject([
      { is: 'stored' },
      { is: 'repeat' },
      { is: 'gap', held: 2 },
      { chunk: { offset: 2 } },
    ]);
    await write(
      ...Array.from({ length: 250 }, (_, i) => storeOutput(a, chunk('r1/x', `${i % 10}`, 3 + i))),
      storeOutput(a, chunk('other', 'x')),
    );
    expect((await chunksOf('r1/', 0.5)).map(({ bytes }) => textOf(bytes)).join('')).toEqual(
      `a\0\0${'0123456789'.repeat(25)}`,
    );
    expect(await outputAfter(database, { host: a, of: 'r1/x', stream: 'stdout' }, 1, 2)).toMatchObject([
      { offset: 1 },
      { offset: 2 },
    ]);
    expect(await streamsAfter(database, 0, NEVER, 9)).toMatchObject([
      { key: 1, bytes: 253, expired: 0 },
      { expired: 1 },
    ]);
    await write(dropStream(1));
    expect(await kept()).toEqual(['a other']);
  });

  test('a host over its limit loses its oldest streams, and other hosts are unaffected', async () => {
    await write(
      storeOutput(b, chunk('first', 'x')),
      ...['c1', 'c2', 'c3', 'c4'].map((id) => storeOutput(a, chunk(id, 'x'.repeat(4_000)), 10_000)),
    );
    expect(await kept()).toEqual(['b first', 'a c3', 'a c4']);
  });

  test('per-stream overhead counts toward the limit', async () => {
    await write(...Array.from({ length: 20 }, (_, i) => storeOutput(a, chunk(`c${i}`, 'x'), 10_000)));
    expect(await kept()).toEqual(Array.from({ length: 10 }, (_, i) => `a c${10 + i}`));
  });

  test('records commands and shells', async () => {
    await write(
      ...['c1', 'c2'].map((id) => addCommand({ id, host: a, operator: 'ann', argv: [ODD_TEXT] })),
      addShell('c1', true),
      addShellSize('c1', 1, { columns: 80, rows: 24 }),
      storeOutput(a, chunk('c1', 'abc')),
    );
    expect(await hostOfCommand(database, 'c1')).toEqual(a);
    expect(await openShells(database)).toMatchObject([{ id: 'c1', tty: true, recorded: 3 }]);
    expect(await listShells(database, { host: a, operator: 'ann' }, 9)).toEqual([await shellOf(database, 'c1')]);
    expect(await sizesAfter(database, 'c1', 0)).toMatchObject([{ columns: 80, rows: 24 }]);
    await write(endCommand('c1', { exitCode: 3, signal: null }), endCommand('c1', { exitCode: 0, signal: null }));
    expect(await commandsOn(database, a, ALL_TIME)).toMatchObject([
      { ended: null, argv: [ODD_TEXT] },
      { shell: 'c1', exitCode: 3 },
    ]);
    expect(await write(dropCommands(NEVER, 9), revokeHost(a), dropCommands(NEVER, 9))).toEqual([1, true, 1]);
  });
}
