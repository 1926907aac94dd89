import type { z } from 'zod';

type Issue = z.core.$ZodIssue;

/**
 * Formats a validation error for an API method's input. Invalid names are quoted as typed. Other values are omitted
 * because they may be secret.
 */
export function formatInputError(method: string, input: unknown, issue: Issue | undefined): string {
  if (issue === undefined) return `${method}: invalid input`;
  if (issue.code === 'invalid_key')
    return formatInputError(method, input, { ...issue.issues[0], path: issue.path } as Issue);
  const path = issue.path.filter((step) => typeof step !== 'number').join('.');
  const named = issue.code === 'invalid_format' && issue.format === 'regex' ? valueAt(input, issue.path) : undefined;
  if (typeof named === 'string')
    return `${path} ${JSON.stringify(named.slice(0, MAX_QUOTED_LENGTH))}: ${issue.message}`;
  return `${method}: ${path} ${describeLimit(issue) ?? issue.message}`;
}

/** Quoted names are truncated to this length. */
const MAX_QUOTED_LENGTH = 100;

const valueAt = (input: unknown, path: Issue['path']): unknown =>
  path.reduce<unknown>((value, step) => (value as Record<PropertyKey, unknown> | undefined)?.[step], input);

function describeLimit(issue: Issue): string | undefined {
  const unit = 'origin' in issue && issue.origin === 'string' ? ' characters' : '';
  if (issue.code === 'too_small') return `must be at least ${issue.minimum}${unit}`;
  if (issue.code === 'too_big') return `must be at most ${issue.maximum}${unit}`;
  return undefined;
}
