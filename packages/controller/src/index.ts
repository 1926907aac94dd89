export { ControllerError } from '@rolecall/protocol/controller-error';
export type { Standalone } from './server/standalone.ts';
export { type ControllerOptions, type RunningController, startController } from './server/start.ts';
