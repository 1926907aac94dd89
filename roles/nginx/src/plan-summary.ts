import { portsOfSite } from './listeners.ts';
import type { Params } from './params.ts';

/**
 * All sites share one file, so the plan would show their removal as a mere change.
 * @param served the pairs `NAME:PORT` in that file
 */
export function planSummary({ raw, sites }: Params, served: readonly string[]): { readonly removes?: string } {
  const all = Object.values(sites);
  const inRaw = new Set([raw, ...all.map((site) => site.raw)].flatMap((text) => text.split(/[\s;]+/)));
  const gone = served.flatMap((pair) => {
    const [name = '', port] = pair.split(':');
    const ports = all.filter(({ names }) => names.includes(name)).flatMap(portsOfSite);
    if (inRaw.has(name) || ports.includes(Number(port))) return [];
    return ports.length === 0 ? `the site ${name}` : `port ${port} of ${name}`;
  });
  return gone.length === 0 ? {} : { removes: [...new Set(gone)].join(', ') };
}
