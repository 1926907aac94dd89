import { printable } from '@rolecall/protocol/printable';
import type { Endpoint } from '../../contract/integrations.ts';
import type { Notice } from './notify.ts';
import { type Destination, type Pending, RetryLater } from './outbox.ts';

const TIMEOUT_MS = 15_000;
const MAX_SUMMARY_LENGTH = 2_000;
/** A notice reports an event, so nothing resolves its alert. */
const ALERT_MS = 3_600_000;

/** Splits a notice into the fields that identify its subject, and a description. */
function describe(notice: Notice): { readonly labels: Record<string, string>; readonly summary: string } {
  const { event, why, changes, warnings, ...fields } = {
    why: undefined,
    changes: undefined,
    warnings: [] as readonly string[],
    ...notice,
  };
  // Alertmanager accepts only strings.
  const labels = Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, String(value)]));
  const subject = Object.entries(labels)
    .map(([name, value]) => `${name} ${value}`)
    .join(', ');
  const headline = [`Rolecall ${event}`, subject, why ?? changes?.join(', ')].filter(Boolean).join(': ');
  const summary = [headline, ...warnings].join('; warning: ');
  return { labels: { ...labels, event }, summary: printable(summary).slice(0, MAX_SUMMARY_LENGTH) };
}

function payloadOf(type: Endpoint['type'], { name, at, notice }: Pending): unknown {
  const { labels, summary } = describe(notice);
  const time = new Date(at).toISOString();
  switch (type) {
    case 'webhook':
      return { id: name, time, ...notice };
    case 'slack': {
      // Text from a host or a commit must not become a link or a mention.
      const text = summary
        .replaceAll('&', '&amp;')
        .replaceAll('<', '&lt;')
        .replaceAll('>', '&gt;')
        .replaceAll('`', "'");
      return { text: `\`\`\`\n${text}\n\`\`\`` };
    }
    case 'alertmanager':
      return [
        {
          labels: { alertname: 'Rolecall', ...labels },
          annotations: { summary },
          startsAt: time,
          endsAt: new Date(Date.now() + ALERT_MS).toISOString(),
        },
      ];
  }
}

/** Converts `Retry-After`, which is a number of seconds or a date, to milliseconds. Returns NaN if it is neither. */
const retryDelayOf = (header: string): number =>
  /^\d+(\.\d+)?$/.test(header) ? Math.ceil(Number(header) * 1_000) : Date.parse(header) - Date.now();

export const destinationOf = ({ name, type, url, headers, events }: Endpoint): Destination => ({
  name,
  events,
  retries: true,
  async send(pending, signal) {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(payloadOf(type, pending)),
      redirect: 'error',
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
    });
    await response.body?.cancel();
    if (response.ok) return;
    const message = `the endpoint returned HTTP ${response.status}`;
    const delayMs = retryDelayOf(response.headers.get('retry-after') ?? '');
    throw delayMs > 0 ? new RetryLater(message, delayMs) : new Error(message);
  },
});
