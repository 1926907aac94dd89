export { gatherDetails } from './details.ts';
export { type GatherOptions, gatherFacts } from './gather.ts';
export { type HardwareOptions, hardwareAttempts, storedHardware } from './hardware.ts';
export { hashFacts } from './hash.ts';
export { mountTable } from './mount-table.ts';
export { installedPackages } from './packages.ts';
