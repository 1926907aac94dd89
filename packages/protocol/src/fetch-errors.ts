import type { Fault } from './outcome.ts';

const CODES = new Set(['not_fetched', 'fetch_timeout', 'wrong_hash', 'too_large']);

/** Whether a download failed because of its source, and not because the host was not ready for it. */
export const isFetchError = (fault: Fault | null | undefined): boolean => CODES.has(fault?.code ?? '');
