import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';
import { headingsOf, replaceLinks } from './markdown.ts';

export interface Page {
  readonly title: string;
  /** Links to other pages are routes. */
  readonly markdown: string;
}

export interface Manual {
  /** By route, such as `/how-to/fleet/drift`. The start page is `/`. */
  readonly pages: ReadonlyMap<string, Page>;
  /** The path in the repository of each image, by route. */
  readonly images: ReadonlyMap<string, string>;
}

const IMAGE = /\.(svg|webp|png)$/;
/** The files that stand for their directory, in order of preference. */
const ENTRY_FILES = ['README.md', 'site.ts'];

/** Returns the route of a file or directory of the repository. */
export function routeOf(source: string): string {
  if (source === 'README.md') return '/overview';
  const path = `/${source.replace(/^docs\//, '')}`;
  if (IMAGE.test(path)) return path;
  return path.endsWith('.md') ? path.replace(/(\/README)?\.md$/, '') || '/' : path.replaceAll('.', '-');
}

/**
 * Collects docs/, the roles' pages, and everything that they link to. Linked source files and directories become pages
 * too, because readers may have neither the repository nor internet access.
 * @throws Error if a link points to a missing file
 */
export function collectManual(root: string): Manual {
  const sources = new Set(globSync(['docs/**/*.md', 'roles/*/*.md'], { cwd: root }).toSorted());
  const [pages, images] = [new Map<string, Page>(), new Map<string, string>()];
  // The loop also visits the sources that it adds.
  for (const source of sources) {
    const route = routeOf(source);
    const follow = (link: string): string => {
      const target = resolveLink(root, source, link);
      if (IMAGE.test(target)) images.set(routeOf(target), target);
      else sources.add(target);
      return routeOf(target);
    };
    if (pages.has(route))
      throw new Error(`${source}: another page already has the route ${route}. Rename one of them.`);
    pages.set(route, readPage(root, source, follow));
  }
  return { pages, images };
}

function resolveLink(root: string, source: string, link: string): string {
  const target = relative(root, join(root, dirname(source), link));
  if (target.startsWith('..') || !existsSync(join(root, target)))
    throw new Error(`${source}: the link ${link} does not point to a file in the repository.`);
  return existsSync(join(root, target, 'README.md')) ? join(target, 'README.md') : target;
}

function readPage(root: string, source: string, follow: (link: string) => string): Page {
  if (statSync(join(root, source)).isDirectory()) return listDirectory(root, source, follow);
  const text = readFileSync(join(root, source), 'utf8');
  if (!source.endsWith('.md')) {
    const block = `\`\`\`\`${extname(source).slice(1)}\n${text.trimEnd()}\n\`\`\`\``;
    return { title: source, markdown: `---\nsearch: false\n---\n# ${source}\n\n${block}\n` };
  }
  const title = headingsOf(text)[0]?.replaceAll('`', '') ?? source;
  return { title, markdown: replaceLinks(text.replace(/^<!--.*-->$/gm, ''), follow) };
}

function listDirectory(root: string, source: string, follow: (link: string) => string): Page {
  const cwd = join(root, source);
  const entries = globSync('*', { cwd, exclude: ['*.test.ts'] })
    .toSorted()
    .flatMap((name) => {
      const candidates = /\.(md|ts|sh|yml)$/.test(name) ? [name] : ENTRY_FILES.map((file) => join(name, file));
      const file = candidates.find((candidate) => existsSync(join(cwd, candidate)));
      return file === undefined ? [] : [{ name: basename(name, '.md'), route: follow(join(basename(source), file)) }];
    });
  const title = basename(source).replace(/^./, (letter) => letter.toUpperCase());
  const list = entries.map(({ name, route }) => `- [${name}](${route})\n`).join('');
  return { title, markdown: `# ${title}\n\n${list}` };
}
