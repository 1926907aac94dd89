import type { Artifact } from '../../store/content/artifacts.ts';

/** Returns the host that uploaded an artifact during a recipe, or undefined if a person added it. */
export const uploadingHost = (artifact: Pick<Artifact, 'operator'> | undefined): string | undefined =>
  /^host (\S+)$/.exec(artifact?.operator ?? '')?.[1];
