import { nearestFirst } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { nearestPath } from '../store/fact-values/paths.ts';
import { evaluate } from './evaluate.ts';
import type { Expression } from './expression.ts';
import { pathNodesIn } from './path-nodes.ts';

/** A host's name and labels. */
export interface Labelled {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

type Named = Extract<Expression, { readonly is: 'compare' }>;

/** Maximum number of suggestions in a hint. */
const MAX_SUGGESTIONS = 5;

/**
 * Rejects names and labels that match no host, so that a typo is not reported as "nothing to do".
 * @throws ControllerError `no_host`
 */
export function refuseUnmatched(expression: Expression, hostsOf: () => readonly Labelled[]): void {
  const named = pathNodesIn(expression).filter((leaf): leaf is Named => leaf.is === 'compare' && leaf.named === true);
  if (named.length === 0) return;
  const hosts = hostsOf();
  const documents = hosts.map(({ name, labels }) => ({ host: name, labels }));
  for (const leaf of named) {
    const label = /^label\.(.+)$/.exec(leaf.path)?.[1];
    const isMatched = documents.some(({ host, labels }) => {
      // Label names may contain dots.
      const value = label === undefined ? host : labels[label];
      return value !== undefined && evaluate({ ...leaf, path: 'host' }, () => ({ host: value })) === true;
    });
    if (!isMatched) throw label === undefined ? noHost(leaf, hosts) : noLabel(leaf, label, hosts);
  }
}

function noHost({ value: { text } }: Named, hosts: readonly Labelled[]): ControllerError {
  // Enrollment turns the groups of an Ansible inventory into such labels.
  const group = [text, text.replaceAll('_', '-')].find((name) => hosts.some(({ labels }) => labels[name] === 'yes'));
  if (group !== undefined)
    return new ControllerError('no_host', `${text} is a group, not a host`, {
      hint: `select its hosts with: ${group}=yes`,
    });
  const near = nearestFirst(
    hosts.map(({ name }) => name),
    text,
  );
  const hint =
    near.length === 0
      ? 'no hosts are enrolled yet; run: controller enroll'
      : `closest matches: ${listOf(near)}; list all hosts with: controller hosts`;
  return new ControllerError('no_host', `unknown host ${text}`, { hint });
}

function noLabel({ value: { text } }: Named, label: string, hosts: readonly Labelled[]): ControllerError {
  const values = [...new Set(hosts.flatMap(({ labels }) => labels[label] ?? []))];
  if (values.length > 0) {
    const hint = `known values of ${label}: ${listOf(nearestFirst(values, text))}`;
    return new ControllerError('no_host', `no host has the label ${label}=${text}`, { hint });
  }
  const labels = [...new Set(hosts.flatMap((host) => Object.keys(host.labels)))];
  const known =
    labels.length === 0 ? 'no hosts have labels yet' : `known labels: ${listOf(nearestFirst(labels, label))}`;
  const hint = `${known}; the closest fact is ${nearestPath(label)}`;
  return new ControllerError('no_host', `no host has the label ${label}`, { hint });
}

/** Lists the closest matches, with an ellipsis if there are more. */
const listOf = (near: readonly string[]): string =>
  `${near.slice(0, MAX_SUGGESTIONS).join(', ')}${near.length > MAX_SUGGESTIONS ? ', …' : ''}`;
