import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { failIfHidden } from './host/omissions.ts';
import { backupTools } from './program.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'minio-drive-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('the check fails once an object is below another', async () => {
  const checkWith = (key: string): Promise<void> => {
    mkdirSync(join(directory, key), { recursive: true });
    writeFileSync(join(directory, key, 'xl.meta'), '');
    return failIfHidden({ settings: { drives: [directory] } } as never);
  };
  await checkWith('assets/a/b');
  await expect(checkWith('assets/a')).rejects.toThrow('not backed up, so rename them: "assets/a/b"');
});

test.each([
  [['abc'], 6, false],
  [['abc'], 3, false],
  [['abcdef'], 4, true],
  [['abc', 'def'], 6, true],
])(
  'only a cluster whose members lack an erasure set has the timer (pools %j, sets of %i)',
  (names, setSize, expected) => {
    const peers = [...names.join('')].map((name) => ({ name }));
    const params = { pools: names.map((hosts) => ({ hosts: [...hosts], drives: ['/1', '/2'], setSize })) };
    const declared = backupTools({ use: 'minio', params, host: peers[0], peers, backups: {} } as never);
    expect(declared.some(({ kind }) => kind === 'timer')).toBe(expected);
  },
);
