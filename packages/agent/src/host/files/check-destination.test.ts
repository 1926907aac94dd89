import { chmodSync, linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { Accounts } from '../accounts.ts';
import { refusePlace } from './check-destination.ts';

const accounts = new Accounts();
const { username, gid } = userInfo();

test('rejects a world-writable directory and a hard link, but not a missing directory or user', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'place-'));
  const ownership = { owner: username, group: String(gid) };
  try {
    mkdirSync(join(directory, 'open'));
    chmodSync(join(directory, 'open'), 0o777);
    await expect(refusePlace(join(directory, 'open/file'), ownership, accounts)).rejects.toMatchObject({
      code: 'unsafe_folder',
    });
    await refusePlace(join(directory, 'file'), ownership, accounts);
    await refusePlace(join(directory, 'none/file'), ownership, accounts);
    await refusePlace(join(directory, 'file'), { ...ownership, owner: 'nobody-yet' }, accounts);
    writeFileSync(join(directory, 'file'), '');
    linkSync(join(directory, 'file'), join(directory, 'link'));
    await expect(refusePlace(join(directory, 'file'), ownership, accounts)).rejects.toMatchObject({
      code: 'many_names',
    });
  } finally {
    rmSync(directory, { recursive: true });
  }
});
