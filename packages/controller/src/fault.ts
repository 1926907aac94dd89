import type { Fault } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { DISK_FULL, isDiskFullError } from './disk-full.ts';

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Converts an error for storing in a run. Unexpected errors are labeled as internal errors of the controller. */
export function faultOf(error: unknown): Fault {
  if (error instanceof ControllerError) return error.toFault();
  if (isDiskFullError(error)) return DISK_FULL;
  return { code: 'internal', message: `internal controller error: ${messageOf(error)}` };
}

/** Converts an error for an API response. The details of unexpected errors are withheld. */
export const faultFor = (error: unknown): Fault =>
  error instanceof ControllerError || isDiskFullError(error)
    ? faultOf(error)
    : { code: 'internal', message: "internal error; see the controller's log for details" };
