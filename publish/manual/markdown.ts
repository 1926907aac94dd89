const CODE_BLOCK = /^ *```.*?^ *```/gms;
/** Also matches code, so that text in it is not mistaken for a link. */
const CODE_OR_LINK = new RegExp(`${CODE_BLOCK.source}|(\`+).+?\\1|\\]\\(([^)\\s]+)\\)`, 'gms');

/** Replaces the target of every link and image that points to another file. Anchors are kept. */
export const replaceLinks = (markdown: string, replace: (path: string) => string): string =>
  markdown.replace(CODE_OR_LINK, (match, _, link: string | undefined) =>
    link === undefined || /^([a-z]+:|#)/.test(link) ? match : `](${link.replace(/^[^#]+/, replace)})`,
  );

export const headingsOf = (markdown: string): readonly string[] =>
  [...markdown.replace(CODE_BLOCK, '').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => heading);

/** Converts a heading to its URL anchor, as GitHub and GitLab do. */
export const anchorOf = (heading: string): string =>
  heading
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .replace(/\s/g, '-');
