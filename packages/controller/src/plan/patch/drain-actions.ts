import type { Declared } from '@rolecall/protocol';
import type { Prepared, PreparedInstance } from '../prepared.ts';

/** An instance, with the evaluator of its site. */
export interface Drainable {
  readonly of: Pick<Prepared, 'evaluator'>;
  readonly one: Pick<PreparedInstance, 'instance' | 'host' | 'context' | 'parts'>;
}

/** Returns the actions that drain every instance on a host, dependents first, or undrain them in the opposite order. */
export async function hostDrainActions(
  carries: readonly Drainable[],
  stage: 'drain' | 'undrain',
): Promise<readonly Declared[]> {
  const inOrder = stage === 'drain' ? carries.toReversed() : carries;
  const acts = await Promise.all(
    inOrder.map(async ({ of, one: { context, host, parts, instance } }) => {
      if (context === null || !parts.includes(stage)) return [];
      const actions = await of.evaluator.ask({ call: stage, ...context, host });
      return actions.map((act) => withInstancePrefix(instance, act));
    }),
  );
  return acts.flat();
}

/**
 * Prefixes a command's name with its instance. Two uses of a role produce the same names, and names must be unique in a
 * catalog.
 */
const withInstancePrefix = (instance: string, act: Declared): Declared =>
  act.kind === 'command'
    ? { ...act, key: `${instance}: ${act.key}`, params: { ...act.params, name: `${instance}: ${act.key}` } }
    : act;
