import { JinjaError } from '../jinja/error.ts';
import { siteAnswers } from '../jinja/foreign.ts';
import { foreignFilterOf } from '../jinja/index.ts';
import { namesIn, nodesIn } from '../jinja/names.ts';
import type { Expression, Part } from '../jinja/nodes.ts';
import type { Variables } from '../variables.ts';

/** Returns the variables that a part of a template defines. */
function definedBy(part: Part): readonly string[] {
  if (part.is === 'for') return [...part.targets, 'loop'];
  if (part.is === 'set') return part.targets.map(({ name }) => name);
  if (part.is === 'set-block') return [part.target.name];
  if (part.is === 'with') return part.values.map(([name]) => name);
  if (part.is === 'macro') return [part.name, ...part.parameters.map(({ name }) => name)];
  return part.is === 'call-block' ? part.parameters.map(({ name }) => name) : [];
}

/**
 * Hosts have no Ansible, so the plan evaluates the filters that need it. Returns the answers for the host to replay.
 * @throws JinjaError if a filter's input is a secret, or is only known on the host
 */
export function foreignAnswersIn(
  parsed: unknown,
  variables: Variables,
  isOnHost: (names: readonly string[]) => boolean,
): Readonly<Record<string, string | undefined>> {
  const answers = siteAnswers();
  const used: Record<string, string | undefined> = {};
  if (answers === undefined) return used;
  const record = (key: string, call: string) => (used[key] ??= answers(key, call));
  const nodes = nodesIn(parsed);
  const locals = nodes.flatMap((node) => definedBy(node as Part));
  for (const node of nodes) {
    const name = foreignFilterOf(node);
    if (name === undefined) continue;
    const refusal = (why: string) =>
      new JinjaError('unsupported', `the \`${name}\` filter needs Ansible, so it runs before the apply, but ${why}`);
    const names = namesIn(node);
    if (isOnHost(names)) throw refusal('its input is only known on the host');
    if (!('of' in node) || names.some((other) => locals.includes(other)))
      throw refusal('its input comes from a template that the host renders');
    try {
      variables.compute(node as Expression, record);
    } catch (error) {
      if (!(error instanceof JinjaError) || error.code === 'unsupported') throw error;
      // The host gets the other errors too, if it reaches the expression.
      if (error.code === 'value' || error.code === 'undefined') continue;
      throw refusal(error.code === 'secret' ? 'its input contains a secret' : error.message);
    }
  }
  return used;
}
