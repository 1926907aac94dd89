import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';

/** How long before expiry to start warning: 30 days, in milliseconds. */
const WINDOW_MS = 30 * 86_400_000;

/**
 * Returns a warning for each item that has expired or expires soon. Warnings give the date, so their text is stable
 * between plans. Expiry times are in milliseconds since the epoch, or undefined for items that never expire.
 */
export const expiryWarnings = (
  code: 'key_expires' | 'certificate_expires',
  expiries: Readonly<Record<string, number | undefined>>,
): readonly DiagnosticText[] =>
  Object.entries(expiries).flatMap(([name, end]) => {
    if (end === undefined || end - Date.now() > WINDOW_MS) return [];
    const day = new Date(end).toISOString().slice(0, 10);
    return [diagnostic(code, `${name} ${end < Date.now() ? 'expired' : 'expires'} on ${day}`)];
  });
