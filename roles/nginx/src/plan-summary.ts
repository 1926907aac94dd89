import type { Params } from './params.ts';

/** All sites share one file, so the plan would show their removal as a mere change. */
export function planSummary({ raw, sites }: Params, served: readonly string[]): { readonly removes?: string } {
  const texts = Object.values(sites).flatMap((site) => [...site.names, site.raw]);
  const kept = new Set([raw, ...texts].flatMap((text) => text.split(/[\s;]+/)));
  const gone = [...new Set(served)].filter((name) => !kept.has(name));
  return gone.length === 0 ? {} : { removes: `${gone.length === 1 ? 'the site' : 'the sites'} ${gone.join(', ')}` };
}
