import { ResourceError } from '../contract/error.ts';
import type { Entry } from '../contract/host.ts';
import { folderOf } from '../host/paths.ts';
import type { GivenEntry } from './case-rules.ts';

type Attributes = Pick<Entry, 'owner' | 'group' | 'mode'>;
type Node = Omit<Entry, 'size'> & { readonly bytes: Uint8Array; readonly size?: number };

const ROOT = { owner: 'root', group: 'root' };
const DIRECTORY: Node = { type: 'directory', mode: 0o755, bytes: new Uint8Array(), ...ROOT };

function nodeOf(given: GivenEntry): Node {
  if (typeof given === 'string') return { type: 'file', mode: 0o644, bytes: Buffer.from(given), ...ROOT };
  const { type = 'file', content = '', mode, owner = 'root', group = 'root', target, size } = given;
  const defaultMode = type === 'directory' ? '0755' : '0644';
  return {
    type,
    owner,
    group,
    mode: Number.parseInt(mode ?? defaultMode, 8),
    bytes: Buffer.from(content),
    ...(target === undefined ? {} : { target }),
    ...(size === undefined ? {} : { size }),
  };
}

/**
 * In-memory file system for a fake host. Like a real one, it rejects conflicting entry types, missing parents and
 * removal of non-empty directories.
 */
export class MemoryFiles {
  readonly #nodes = new Map<string, Node>([['/', DIRECTORY]]);

  /** Sets an entry directly, creating its parents. Used for the initial state and for the effects of commands. */
  place(path: string, given: GivenEntry | null): void {
    if (given === null) {
      this.#nodes.delete(path);
      return;
    }
    for (let parent = folderOf(path); !this.#nodes.has(parent); parent = folderOf(parent))
      this.#nodes.set(parent, DIRECTORY);
    this.#nodes.set(path, nodeOf(given));
  }

  stat(path: string): Entry | undefined {
    if (!path.startsWith('/')) throw new Error(`The agent would reject the relative path "${path}".`);
    const node = this.#nodes.get(path);
    if (node === undefined) return undefined;
    const { bytes, ...entry } = node;
    return { size: bytes.length, ...entry };
  }

  list(path: string): readonly string[] {
    const prefix = path === '/' ? '/' : `${path}/`;
    const inside = [...this.#nodes.keys()].filter((entryPath) => entryPath !== '/' && entryPath.startsWith(prefix));
    return inside
      .map((entryPath) => entryPath.slice(prefix.length))
      .filter((name) => !name.includes('/'))
      .sort();
  }

  /** Removes a path recursively. */
  clear(path: string): void {
    for (const entryPath of [...this.#nodes.keys()])
      if (entryPath === path || entryPath.startsWith(`${path}/`)) this.#nodes.delete(entryPath);
  }

  read(path: string): Uint8Array {
    const node = this.#nodes.get(path);
    if (node?.type !== 'file') throw new ResourceError('not_a_file', `${path} is not a regular file`);
    return node.bytes;
  }

  put(path: string, type: 'file' | 'directory' | 'link', attributes: Attributes, content: Uint8Array | string): void {
    const existing = this.#nodes.get(path);
    if (existing !== undefined && existing.type !== type)
      throw new ResourceError('in_the_way', `${path} is a ${existing.type}`);
    if (this.#nodes.get(folderOf(path))?.type !== 'directory')
      throw new ResourceError('no_folder', `${path} has no folder`);
    const bytes = typeof content === 'string' ? new Uint8Array() : content;
    const target = typeof content === 'string' ? { target: content } : {};
    this.#nodes.set(path, { type, ...attributes, bytes, ...target });
  }

  attribute(path: string, attributes: Attributes): void {
    const node = this.#nodes.get(path);
    if (node === undefined || node.type === 'link') throw new ResourceError('no_file', `${path} is not there`);
    this.#nodes.set(path, { ...node, ...attributes });
  }

  remove(path: string): void {
    const hasChildren = [...this.#nodes.keys()].some(
      (entryPath) => entryPath !== path && entryPath.startsWith(`${path}/`),
    );
    if (hasChildren) throw new ResourceError('not_empty', `${path} is not empty`);
    this.#nodes.delete(path);
  }
}
