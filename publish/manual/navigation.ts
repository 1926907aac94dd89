import type { Manual } from './pages.ts';

export interface NavigationItem {
  readonly text: string;
  readonly link?: string;
  readonly collapsed?: boolean;
  readonly items?: NavigationItem[];
}

/** Derives the sidebar from docs/README.md: a group for each heading, and an item for each link. */
export function navigationOf({ pages }: Manual): NavigationItem[] {
  const sections = pages.get('/')?.markdown.split(/^## /m).slice(1) ?? [];
  return sections.map((section, index) => ({
    text: section.slice(0, section.indexOf('\n')),
    collapsed: index > 0,
    items: [...section.matchAll(/(^- )?\[([^\]]+)\]\((\/[^)]*)\)/gm)].map(([, bullet, label = '', link = '']) => ({
      // A label in mid-sentence, such as "with failover", cannot stand alone.
      text: (bullet === undefined ? (pages.get(link)?.title ?? label) : label).replaceAll('`', ''),
      link,
    })),
  }));
}
