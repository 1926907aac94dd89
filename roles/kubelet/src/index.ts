/** Exported for the control plane role, whose hosts are also nodes. */
export { emptyDirWarning, nodeWarnings, readinessProbe, undrain } from './availability.ts';
export { task } from './config.ts';
export { type Becoming, brought, images, inService, prepared, running } from './node.ts';
export { archive, type Join, type NodeParams, network, nodeFields } from './params.ts';
export { overlap, RANGE, refuseTaken } from './ranges.ts';
export { drain, drainIfPossible, emptyDirNotes, requireCurrentPrograms } from './recipes.ts';
export { kubelet } from './role.ts';
