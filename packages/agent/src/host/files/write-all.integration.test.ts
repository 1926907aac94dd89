import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import type { Completed, FileWrite } from '@rolecall/resources';
import { Accounts } from '../accounts.ts';
import { writeAll } from './write-all.ts';

const accounts = new Accounts();
const owner = userInfo().username;
const passes: Completed = { exitCode: 0, signal: null, timedOut: false, stdout: '', stderr: '' };

describe('writing a file', () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'write-'));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  const write = async (
    path: string,
    file: Partial<FileWrite> = {},
    validated: Partial<Completed> = {},
  ): Promise<void> => {
    const group = await accounts.groupName(process.getgid?.() ?? 0);
    const fullFile = { content: Buffer.from('new'), owner, group, mode: 0o640, ...file };
    return writeAll([{ path, file: fullFile }], accounts, async () => ({ ...passes, ...validated }));
  };

  it('writes the content with its mode and leaves no temporary file', async () => {
    await write(join(directory, 'conf'));
    expect(readFileSync(join(directory, 'conf'), 'utf8')).toBe('new');
    expect(statSync(join(directory, 'conf')).mode & 0o7777).toBe(0o640);
    expect(readdirSync(directory)).toEqual(['conf']);
  });

  it('replaces the file rather than writing into it', async () => {
    writeFileSync(join(directory, 'conf'), 'old');
    const before = statSync(join(directory, 'conf')).ino;
    await write(join(directory, 'conf'));
    expect(statSync(join(directory, 'conf')).ino).not.toBe(before);
  });

  it('keeps the extended attributes of the old file', async () => {
    writeFileSync(join(directory, 'conf'), 'old');
    const python = (code: string): string =>
      execFileSync('python3', ['-c', code, join(directory, 'conf')], { encoding: 'utf8' });
    python('import os,sys; os.setxattr(sys.argv[1], "user.origin", b"test")');
    await write(join(directory, 'conf'));
    expect(python('import os,sys; print(os.getxattr(sys.argv[1], "user.origin"))')).toContain('test');
  });

  it('accepts a name of the maximum length', async () => {
    const name = 'n'.repeat(255);
    await write(join(directory, name));
    expect(readdirSync(directory)).toEqual([name]);
  });

  it.each([
    ['a link', (path: string) => symlinkSync('/etc/passwd', path), 'not_a_file', 'is a symlink'],
    ['a directory', (path: string) => mkdirSync(path), 'not_a_file', 'is a directory'],
    ['a pipe', (path: string) => execFileSync('mkfifo', [path]), 'not_a_file', 'neither a file'],
    [
      'a file with another hard link',
      (path: string) => {
        writeFileSync(path, 'old');
        linkSync(path, `${path}2`);
      },
      'many_names',
      'has 2 hard links',
    ],
  ])('refuses to replace %s', async (_, make, code, text) => {
    make(join(directory, 'conf'));
    const before = lstatSync(join(directory, 'conf'));
    await expect(write(join(directory, 'conf'))).rejects.toMatchObject({
      code,
      message: expect.stringContaining(text),
    });
    expect(lstatSync(join(directory, 'conf')).ino).toBe(before.ino);
    expect(readdirSync(directory).filter((name) => name.startsWith('.'))).toEqual([]);
  });

  it('replaces a link if allowed, without touching its target', async () => {
    const [target, path] = [join(directory, 'available'), join(directory, 'conf')];
    writeFileSync(target, 'old');
    symlinkSync('available', path);
    await write(path, { replacesLink: true });
    expect(lstatSync(path).isFile()).toBe(true);
    expect([readFileSync(target, 'utf8'), readFileSync(path, 'utf8')]).toEqual(['old', 'new']);
  });

  it('rejects a path through a link that another user could have created', async () => {
    const [shared, real] = [join(directory, 'shared'), join(directory, 'real')];
    mkdirSync(shared);
    chmodSync(shared, 0o777);
    mkdirSync(real);
    symlinkSync(real, join(shared, 'sub'));
    await expect(write(join(shared, 'sub', 'conf'))).rejects.toMatchObject({ code: 'unsafe_folder' });
    chmodSync(shared, 0o1777);
    await expect(write(join(shared, 'sub', 'conf'))).rejects.toMatchObject({ code: 'link_in_path' });
    expect(readdirSync(real)).toEqual([]);
  });

  it("follows a link that only the agent's user could have created", async () => {
    mkdirSync(join(directory, 'real'));
    symlinkSync('real', join(directory, 'current'));
    await write(join(directory, 'current', 'conf'));
    expect(readdirSync(join(directory, 'real'))).toEqual(['conf']);
  });

  it('detects a symlink loop', async () => {
    symlinkSync('b', join(directory, 'a'));
    symlinkSync('a', join(directory, 'b'));
    await expect(write(join(directory, 'a', 'conf'))).rejects.toMatchObject({ code: 'link_loop' });
  });

  it.each(['conf', '/etc/../tmp/conf', '/', '/tmp/./x', '/tmp/a\0b'])('refuses the path %j', async (path) => {
    await expect(write(path)).rejects.toMatchObject({ code: 'bad_path' });
  });

  it('reports a missing user and a missing directory', async () => {
    await expect(write(join(directory, 'conf'), { owner: 'no-such-user' })).rejects.toMatchObject({
      code: 'unknown_user',
      message: 'user "no-such-user" does not exist on this host',
    });
    await expect(write(join(directory, 'sub', 'conf'))).rejects.toMatchObject({ code: 'no_folder' });
  });

  it('validates the new content before replacing the file', async () => {
    writeFileSync(join(directory, 'conf'), 'old');
    const refusing = write(
      join(directory, 'conf'),
      { validate: ['check', '{}'] },
      { exitCode: 1, stderr: 'line 3: bad\n' },
    );
    await expect(refusing).rejects.toMatchObject({ code: 'invalid_content', lastLines: ['line 3: bad'] });
    expect(readFileSync(join(directory, 'conf'), 'utf8')).toBe('old');
    expect(readdirSync(directory)).toEqual(['conf']);
  });

  it('removes crash leftovers of the same file only', async () => {
    writeFileSync(join(directory, '.rolecall-0123456789abcdef.conf'), 'half');
    writeFileSync(join(directory, '.rolecall-0123456789abcdef.other'), 'half');
    await write(join(directory, 'conf'));
    expect(readdirSync(directory).sort()).toEqual(['.rolecall-0123456789abcdef.other', 'conf']);
  });

  describe('in a batch', () => {
    const writeMany = async (
      files: readonly (readonly [name: string, file?: Partial<FileWrite>])[],
      validate: (argv: readonly string[]) => Partial<Completed> = () => ({}),
    ): Promise<void> => {
      const group = await accounts.groupName(process.getgid?.() ?? 0);
      const placed = files.map(([name, file]) => ({
        path: join(directory, name),
        file: { content: Buffer.from(`new ${name}`), owner, group, mode: 0o640, ...file },
      }));
      return writeAll(placed, accounts, async (argv) => ({ ...passes, ...validate(argv) }));
    };

    it('writes files in several directories and leaves no temporary files', async () => {
      mkdirSync(join(directory, 'sub'));
      const names = Array.from({ length: 150 }, (_, i) => (i % 3 === 0 ? `sub/f${i}` : `f${i}`));
      writeFileSync(join(directory, '.rolecall-0123456789abcdef.f1'), 'half');
      await writeMany(names.map((name) => [name]));
      expect(readdirSync(directory).filter((name) => name.startsWith('.'))).toEqual([]);
      for (const name of names) expect(readFileSync(join(directory, name), 'utf8')).toBe(`new ${name}`);
    });

    it('stops at the first failure, keeping only the files before it', async () => {
      const files = [['a'], ['b', { owner: 'no-such-user' }], ['c']] as const;
      await expect(writeMany(files)).rejects.toMatchObject({ code: 'unknown_user' });
      expect(readdirSync(directory)).toEqual(['a']);
      mkdirSync(join(directory, 'e'));
      await expect(writeMany([['d'], ['e'], ['f']])).rejects.toMatchObject({ code: 'not_a_file' });
      expect(readdirSync(directory)).toEqual(['a', 'd', 'e']);
      await expect(writeMany([['g'], ['no/such'], ['h']])).rejects.toMatchObject({ code: 'no_folder' });
      expect(readdirSync(directory)).toEqual(['a', 'd', 'e', 'g']);
    });

    it('runs a validator after the earlier files are written and before the later ones', async () => {
      const seen: (readonly string[])[] = [];
      const validator = (): Partial<Completed> => {
        seen.push(readdirSync(directory).filter((name) => !name.startsWith('.')));
        return { exitCode: 1 };
      };
      const files = [['a'], ['b'], ['c', { validate: ['check', '{}'] }], ['d']] as const;
      await expect(writeMany(files, validator)).rejects.toMatchObject({ code: 'invalid_content' });
      expect(seen).toEqual([['a', 'b']]);
      expect(readdirSync(directory)).toEqual(['a', 'b']);
    });

    it('handles names with the same suffix, even in a directory reached by two paths', async () => {
      const suffix = 'x'.repeat(60);
      mkdirSync(join(directory, 'real'));
      symlinkSync('real', join(directory, 'also'));
      await writeMany([[`real/a${suffix}`], [`real/b${suffix}`], [`also/c${suffix}`]]);
      expect(readdirSync(join(directory, 'real'))).toEqual([`a${suffix}`, `b${suffix}`, `c${suffix}`]);
    });
  });
});
