import type { Handlers } from '../contract/handler.ts';
import type { Parts } from './parts.ts';

/** API methods for artifacts, the files that the controller stores for hosts to download. */
export const artifactHandlers = ({
  artifacts,
}: Parts): Handlers<'artifacts.begin' | 'artifacts.list' | 'artifacts.unused' | 'artifacts.prune'> => ({
  'artifacts.begin': async (input, { operator }) => artifacts.begin(input, operator),
  'artifacts.list': async () => artifacts.list(),
  'artifacts.unused': async ({ olderThanMs, includeHeld }) => [...(await artifacts.unused(olderThanMs, includeHeld))],
  'artifacts.prune': async ({ hashes, olderThanMs, includeHeld }, { operator }) =>
    artifacts.prune(hashes, olderThanMs, operator, includeHeld),
});
