import { jobOf } from '@rolecall/protocol';
import { missingFor } from '../upstream.ts';
import type { Gate } from './gate.ts';

/** A confirmation step never starts. It ends when an operator confirms it. */
export const confirmation: Gate = {
  name: 'confirmation',
  holds(instance, index) {
    if (instance.step?.does !== 'confirm' || missingFor(index, instance).count > 0) return undefined;
    const name = jobOf(instance.instance)?.replace(/^runbook-/, '');
    const command = `controller runbook ${instance.use} --run ${index.run.created?.run} --confirm ${name}`;
    return { reason: `${instance.step.title}; confirm with: ${command}`, external: true };
  },
};
