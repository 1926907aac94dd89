import { createHash } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  type Stats,
  statSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { dirname } from 'node:path';
import type { CatalogResource } from '@rolecall/protocol';
import type { Discovered, DiscoveredResource } from '@rolecall/protocol/discovery';
import { secretsIn } from '@rolecall/protocol/secret-marker';
import { textDiff } from '@rolecall/resources/text-diff';
import { managedPathsOf, ownsTree } from '../apply/managed/resources.ts';
import { networkMounts } from '../facts/mount-table.ts';
import { namesById } from './accounts.ts';
import { DEFAULT_LINES, DEFAULT_LINKS, GENERATED, isGeneratedLink, templatesOf } from './noise.ts';
import { packagedPaths } from './packages.ts';
import { linesOf, ROOT, type Scan, textAt } from './scan.ts';
import { inspectUnitLink } from './units.ts';

const MAX_READ_BYTES = 64 * 2 ** 20;
const MAX_COPIED_BYTES = 2 ** 20;
const MAX_TOTAL_BYTES = 16 * 2 ** 20;
/** A program with more files than this is reported as one finding. */
const MAX_PROGRAM_FILES = 50;

const KINDS: readonly (readonly [RegExp, Discovered['kind']])[] = [
  [/^\/etc\/(apt\/(sources|keyrings|trusted)|yum.repos.d)/, 'repository'],
  [/^\/etc\/systemd\/(system|user)\//, 'unit'],
  [/^\/(etc|var\/spool)\/cron/, 'cron'],
  [/^\/etc\/sudoers/, 'sudo'],
  [/^\/etc\/sysctl/, 'sysctl'],
  [/^\/(opt|usr)\//, 'program'],
];
const kindOf = (path: string): Discovered['kind'] => KINDS.find(([pattern]) => pattern.test(path))?.[1] ?? 'file';
const hash = (bytes: Buffer | string, algorithm = 'sha256'): string =>
  createHash(algorithm).update(bytes).digest('hex');

/** Reads the file that was inspected, even if another user is able to swap it for a link or a pipe. */
function readInspected(path: string, { ino, dev }: Stats): Buffer {
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const opened = fstatSync(file);
    if (opened.ino !== ino || opened.dev !== dev) throw new Error('it was replaced during the scan');
    return readFileSync(file);
  } finally {
    closeSync(file);
  }
}

function namesOtherRelease(line: string): boolean {
  const codename = /^VERSION_CODENAME=(\w+)/m.exec(textAt('/etc/os-release'))?.[1];
  const suites = /(?<=^Suites: ).*|(?<=^deb\S* \S+ )\S+/.exec(line)?.[0].match(/\S+/g) ?? [];
  return suites.some((suite) => suite.split('-')[0] !== codename);
}

function isWorldReadable(path: string, { mode }: Stats): boolean {
  for (let parent = dirname(path); parent !== '/'; parent = dirname(parent))
    if ((statSync(parent).mode & 0o001) === 0) return false;
  return (mode & 0o004) !== 0;
}

function hasDefaultContent(path: string, text: string): boolean {
  if (
    templatesOf(path).some(
      (template) => lstatSync(template, { throwIfNoEntry: false })?.isFile() && textAt(template).trim() === text.trim(),
    )
  )
    return true;
  const lines = linesOf(text.replace(/^\s*#.*|^\s+|[ \t]+$/gm, ''));
  const isOwnName = (name: string): boolean =>
    /^(localhost|ip6-)/.test(name) || name.split('.')[0] === hostname().split('.')[0];
  if (path === '/etc/hosts') return lines.every((line) => line.split(/\s+/).slice(1).every(isOwnName));
  if (
    path.startsWith('/etc/pam.d/') &&
    !/pam_unix.*pam_deny.*pam_permit|pam_deny.*required\s+pam_unix/.test(lines.join())
  )
    return false;
  if (path.startsWith('/etc/apt/sources') && lines.some(namesOtherRelease)) return false;
  return DEFAULT_LINES.some(([file, pattern]) => file.test(path) && lines.every((line) => pattern.test(line)));
}

/** Finds added, edited and deleted files. */
export class FileScanner {
  readonly #scan: Scan;
  readonly #packaged: ReadonlyMap<string, string>;
  readonly #managed = new Map<string, CatalogResource>();
  readonly #remote = networkMounts(ROOT);
  readonly #users = namesById('/etc/passwd');
  readonly #groups = namesById('/etc/group');
  #budget = MAX_TOTAL_BYTES;

  constructor(scan: Scan) {
    this.#scan = scan;
    this.#packaged = packagedPaths(scan);
    for (const resource of scan.declared)
      for (const path of managedPathsOf(resource)) this.#managed.set(path, resource);
  }

  run(): void {
    for (const root of ['/etc', '/var/spool/cron', '/usr/local', '/opt']) if (existsSync(root)) this.#visit(root);
    for (const [path, digest] of this.#packaged) {
      if (digest && path.startsWith('/etc/') && !this.#managed.has(path) && !GENERATED.test(path) && !existsSync(path))
        this.#add(path, 'deleted', { resources: [{ call: 'absent', key: path, params: {} }] });
    }
    for (const [link, target] of DEFAULT_LINKS) {
      const isDeleted = this.#packaged.has(target) && lstatSync(link, { throwIfNoEntry: false }) === undefined;
      if (isDeleted && !this.#managed.has(link))
        this.#add(link, 'deleted', { resources: [{ call: 'absent', key: link, params: {} }] });
    }
    for (const [path, resource] of this.#managed) this.#scan.attempt(path, () => this.#compare(path, resource));
  }

  #visit(path: string): void {
    const resource = this.#managed.get(path);
    if (GENERATED.test(path) || (resource && (ownsTree(resource) || this.#remote.has(path)))) return;
    this.#scan.attempt(path, () => {
      if (this.#remote.has(path)) throw new Error('network file systems are not scanned');
      const stats = lstatSync(path);
      if (stats.isDirectory()) this.#visitDirectory(path, stats);
      else if (resource !== undefined && resource.kind !== 'absent') return;
      else if (stats.isSymbolicLink()) this.#visitLink(path);
      else if (stats.isFile()) this.#visitFile(path, stats);
    });
  }

  #visitDirectory(path: string, stats: Stats): void {
    const { findings } = this.#scan;
    const [start, budget] = [findings.length, this.#budget];
    const isProgram = /^\/(opt|usr\/local)\/./.test(path) && !/^\/usr\/local\/(s?bin|etc|lib|share)$/.test(path);
    for (const name of readdirSync(path).sort()) {
      this.#visit(`${path}/${name}`);
      if (!isProgram || findings.length - start <= MAX_PROGRAM_FILES) continue;
      findings.length = start;
      this.#budget = budget;
      this.#add(path, `more than ${MAX_PROGRAM_FILES} files, not compared`, {});
      return;
    }
    if (
      this.#packaged.has(path) ||
      this.#managed.has(path) ||
      /^\/usr\/local(\/(s?bin|etc|lib|share))?$/.test(path) ||
      dirname(path) === '/'
    )
      return;
    for (const { resources } of findings.slice(start))
      if (resources?.some(({ key }) => key.startsWith(path)))
        resources.push({ call: 'directory', key: path, params: this.#ownership(stats) });
  }

  #visitLink(path: string): void {
    const target = readlinkSync(path);
    // These kinds enable their own units.
    if (/\.(mount|swap)$/.test(target) && this.#managed.has(target)) return;
    if (this.#packaged.has(path) || isGeneratedLink(path, target) || inspectUnitLink(this.#scan, path, target)) return;
    this.#add(path, `link to ${target}`, { resources: [{ call: 'link', key: path, params: { target } }] });
  }

  #visitFile(path: string, stats: Stats): void {
    const original = this.#packaged.get(path);
    if (original === '') return;
    if (stats.size > MAX_READ_BYTES) {
      if (original !== undefined) throw new Error('it is too large to compare with its package');
      this.#add(path, `added, ${stats.size} bytes, not compared`, {});
      return;
    }
    const bytes = readInspected(path, stats);
    if (original !== undefined && original === hash(bytes, original.length === 32 ? 'md5' : 'sha256')) return;
    const isSmall = bytes.length <= MAX_COPIED_BYTES;
    if (isSmall && path.startsWith('/etc/') && hasDefaultContent(path, bytes.toString())) return;
    const ownership = this.#ownership(stats);
    const isCopied = isSmall && bytes.length <= this.#budget;
    if (isCopied) this.#budget -= bytes.length;
    this.#add(
      path,
      `${original ? 'edited' : 'added'}, ${ownership.owner}:${ownership.group} ${(stats.mode & 0o7777).toString(8)}`,
      {
        digest: hash(bytes),
        isPrivate: !isWorldReadable(path, stats),
        ...(isCopied && {
          resources: [{ call: 'file', key: path, params: { content: bytes.toString('base64'), ...ownership } }],
        }),
      },
    );
  }

  /** Compares a file whose whole text is in the catalog. `controller drift` covers all other resources. */
  #compare(path: string, { params: { content, encoding, mode }, source, onlyIf, pack }: CatalogResource): void {
    if (typeof content !== 'string' || encoding === 'base64' || onlyIf || pack || secretsIn(content).length > 0) return;
    const stats = lstatSync(path, { throwIfNoEntry: false });
    const text = stats?.isFile() && stats.size <= MAX_READ_BYTES ? readInspected(path, stats).toString() : undefined;
    if (text === content) return;
    const isDeclaredPrivate = typeof mode === 'number' && (mode & 0o004) === 0;
    const diff =
      text !== undefined && stats && !isDeclaredPrivate && isWorldReadable(path, stats)
        ? textDiff(content, text).diff
        : undefined;
    this.#add(path, stats ? 'edited' : 'deleted', { kind: 'drift', digest: hash(text ?? ''), source, diff });
  }

  #ownership({ uid, gid, mode }: Stats): DiscoveredResource['params'] {
    return { owner: this.#users.get(uid) ?? `${uid}`, group: this.#groups.get(gid) ?? `${gid}`, mode: mode & 0o7777 };
  }

  #add(path: string, detail: string, rest: Partial<Discovered>): void {
    this.#scan.findings.push({ kind: kindOf(path), name: path, detail, ...rest });
  }
}
