import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Reach } from '../../query/reach.ts';
import { fitsAny } from './reach.ts';

/**
 * Rejects labels that would move a host out of the operator's scope. Other operators' commands and sites would then
 * treat it as one of theirs, and send it their secrets.
 * @throws ControllerError `not_allowed`
 */
export function checkLabelsInScope(
  operator: string,
  { where }: Reach,
  host: string,
  labels: Readonly<Record<string, string>>,
): void {
  const fits = fitsAny(where.map((expression) => ({ access: 'view', where: expression })));
  if (fits === undefined || fits(host, labels)) return;
  throw new ControllerError(
    'not_allowed',
    `${operator} cannot relabel ${host}: it would no longer match ${where.join(' or ')}`,
    { hint: 'keep the label, or ask an admin with access to all hosts to change it' },
  );
}
