import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DefaultTheme, MarkdownRenderer, UserConfig } from 'vitepress';
import { anchorOf } from './markdown.ts';
import type { NavigationItem } from './navigation.ts';

const BASE = '/manual/';

/** Returns the VitePress configuration. */
export const manualConfig = (sidebar: NavigationItem[]): UserConfig<DefaultTheme.Config> => ({
  title: 'Rolecall',
  description: 'The Rolecall manual',
  base: BASE,
  cleanUrls: true,
  metaChunk: true,
  // Disabling transitions injects a style element, which the content security policy forbids.
  appearance: { disableTransition: false },
  router: { prefetchLinks: false },
  head: [['link', { rel: 'icon', href: `${BASE}mark.svg` }]],
  markdown: {
    // The pages are plain Markdown, in which <name> and {name} are text.
    html: false,
    attrs: { disable: true },
    linkify: false,
    anchor: { slugify: anchorOf },
    config: escapeInterpolation,
  },
  themeConfig: {
    logo: '/mark.svg',
    sidebar,
    outline: [2, 3],
    search: { provider: 'local' },
    notFound: {
      quote: 'Search the manual, or start from its index.',
      linkText: 'Open the index',
      linkLabel: 'Open the index',
    },
  },
  transformHtml: (html, _, { siteConfig }) => extractScripts(html, siteConfig.outDir),
  // The search index is large, but loads only when someone searches.
  vite: { build: { chunkSizeWarningLimit: 2_000, reportCompressedSize: false } },
});

/** Keeps Vue from evaluating the `{{ … }}` of template examples. */
function escapeInterpolation({ renderer: { rules } }: MarkdownRenderer): void {
  for (const name of ['text', 'code_inline', 'code_block']) {
    const render = rules[name];
    if (render !== undefined) rules[name] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
  }
}

/** Moves inline scripts into files, because the content security policy forbids them. */
const extractScripts = (html: string, directory: string): string =>
  html.replace(/<script([^>]*)>((?!<\/script>).+?)<\/script>/gs, (_, attributes: string, code: string) => {
    const name = `assets/inline.${hash('sha256', code).slice(0, 8)}.js`;
    writeFileSync(join(directory, name), code);
    return `<script${attributes} src="${BASE}${name}"></script>`;
  });
