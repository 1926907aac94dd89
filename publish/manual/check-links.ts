const ORIGIN = 'https://controller.invalid';

/**
 * Returns an error for each link to a missing file or anchor, and for each resource that is loaded from elsewhere.
 * VitePress checks only that linked pages exist. `files` has the content of each built file, by relative path.
 */
export function brokenLinks(files: ReadonlyMap<string, string>): readonly string[] {
  const isBroken = (page: string, tag: string, link: string): boolean => {
    const url = new URL(link, `${ORIGIN}/manual/${page}`);
    if (url.origin !== ORIGIN) return tag !== 'a' && url.protocol !== 'data:';
    const name = url.pathname.replace(/^\/manual\//, '') || 'index';
    const target = files.get(name) ?? files.get(`${name}.html`);
    if (target === undefined) return true;
    return url.hash !== '' && !target.includes(` id="${decodeURIComponent(url.hash.slice(1))}"`);
  };
  return [...files]
    .filter(([name]) => name.endsWith('.html'))
    .flatMap(([page, html]) =>
      [...html.matchAll(/<(\w+)[^<>]* (?:href|src)="([^"]*)"/g)]
        .filter(([, tag = '', link = '']) => isBroken(page, tag, link))
        .map(([, , link]) => `${page}: ${link} is not in the manual`),
    );
}
